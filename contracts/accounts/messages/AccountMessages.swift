/// C02c: a filing or an enrolment. Tags differ by chain, so the sealed content names the person.
enum StandingShare: DocumentKind { static let name = "standing.share" }
