import BuiltinContracts

enum Canary {
  var rules: RuleBook { BuiltinContracts.rules }
}
