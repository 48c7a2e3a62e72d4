import Testing

@testable import Buckets

struct BucketRequestTests {
  @Test("A request has the signature that botocore 1.43 gives it")
  func signature() {
    let request = BucketRequest(
      method: "PUT", host: "store.example:9000", path: "/ledger/a/1.blocks",
      query: ["uploadId": "a+b/= ~", "partNumber": "2"], body: Array("body".utf8))
    let key = BucketRequest.Credentials(
      region: "cn-north-1", accessKey: "access", secretKey: String(repeating: "s", count: 70))
    #expect(request.target == "/ledger/a/1.blocks?partNumber=2&uploadId=a%2Bb%2F%3D%20~")
    #expect(
      request.signedHeaders(by: key, atMs: 1_767_323_045_999).last?.1
        == "AWS4-HMAC-SHA256 Credential=access/20260102/cn-north-1/s3/aws4_request,"
        + "SignedHeaders=host;x-amz-content-sha256;x-amz-date,"
        + "Signature=60ae78d421f8d4538d136b614e2b2795b5223489e65620376e2791e5c9dc7484")
  }

  @Test("A name cannot leave its folder, or change the request")
  func names() {
    #expect(["backups/node-0", "a.b_c"].allSatisfy(Bucket.isName))
    #expect(
      !["", "/a", "a//b", "a/../b", "a?acl", "a b", "a%2F", "备份"].contains(where: Bucket.isName))
  }
}
