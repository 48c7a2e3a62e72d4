// All business operations under one name, for the flows and the front ends.

@_exported public import ChainWorkflows
@_exported public import ClaimWorkflows
@_exported public import PaymentWorkflows
@_exported public import RecordWorkflows
