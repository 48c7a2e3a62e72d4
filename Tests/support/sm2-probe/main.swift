// Runs the arithmetic on secrets that were never written. Valgrind follows such bytes and reports
// each branch and each address that depends on them. The arguments `branch` and `lookup` add leaks.
import SM2Curve

@inline(never) @_optimize(none)
func unwrittenBytes(_ count: Int = 32) -> [UInt8] {
  Array(unsafeUninitializedCapacity: count) { $1 = count }
}

@inline(never)
func leakByBranch(_ byte: UInt8) { if byte & 1 == 1 { print("odd") } }

@inline(never)
func leakByLookup(_ byte: UInt8, in table: [Bool]) -> Bool { table[Int(byte & 1)] }

func probe() {
  let (secret, nonce, digest) = (unwrittenBytes(), unwrittenBytes(), unwrittenBytes())
  var (inverse, output) = ([UInt8](repeating: 0, count: 32), [UInt8](repeating: 0, count: 64))
  var inverseBytes = inverse.mutableSpan
  SecretComb.invert(secret: secret.span, into: &inverseBytes)
  var bytes = output.mutableSpan
  _ = SecretComb.generator.multiply(by: nonce.span, into: &bytes)
  if SignatureLanes.isAvailable {
    var denominator = SecretComb.Denominator()
    let nonces = unwrittenBytes(4 * 32)
    let products = SecretComb.generator.multiply(byFour: nonces.span, over: &denominator)
    SecretComb.invert(&denominator)
    _ = SecretComb.multiply(products[3], by: &denominator, into: &bytes)
  }
  if CommandLine.arguments.contains("branch") { leakByBranch(bytes[0]) }
  _ = SecretComb.generator.sign(
    digest: digest.span, secret: secret.span, inverse: inverse.span, nonce: nonce.span, into: &bytes
  )
  if CommandLine.arguments.contains("lookup") { print(leakByLookup(bytes[63], in: [true, false])) }
}

probe()
