package import BuiltinContracts

package enum Publications: RecordDomain {
  package static let contract = PublicationContract.contract
  package static let recorder = "insurance"
}
