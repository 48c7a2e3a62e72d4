# DO NOT EDIT. Written by scripts/generate-clients.
"""The fields that routes take, named after the route. The desk says which it needs."""

from typing import Any, Literal, TypedDict

AccountAddTag = TypedDict("AccountAddTag", {
    "phone": "str",
    "tag": "AccountsTag",
}, total=False)

AccountAdoptFiling = TypedDict("AccountAdoptFiling", {
    "key": "str",
    "standing": "AccountsStanding",
    "version": "int",
}, total=False)

AccountCertificateOfOriginals = TypedDict("AccountCertificateOfOriginals", {
    "authorisation": "str",
    "purpose": "str",
    "use": "str",
}, total=False)

AccountCheckIdentity = TypedDict("AccountCheckIdentity", {
    "check": "AccountsIdentityCheck",
}, total=False)

AccountClose = TypedDict("AccountClose", {
    "reason": "str",
    "version": "int",
}, total=False)

AccountConfirmStanding = TypedDict("AccountConfirmStanding", {
    "kind": "Literal['ENROLMENT', 'FILING', 'BENEFIT', 'MEDICATION', 'INSTITUTION', 'AID', 'PRESCRIPTION', 'BLACK', 'WHITE', 'SUSPENSION', 'AGREEMENT', 'STATION', 'LICENCE', 'RIGHT']",
    "number": "str",
    "reason": "str",
    "version": "int",
}, total=False)

AccountEndStanding = TypedDict("AccountEndStanding", {
    "kind": "Literal['ENROLMENT', 'FILING', 'BENEFIT', 'MEDICATION', 'INSTITUTION', 'AID', 'PRESCRIPTION', 'BLACK', 'WHITE', 'SUSPENSION', 'AGREEMENT', 'STATION', 'LICENCE', 'RIGHT']",
    "number": "str",
    "reason": "str",
}, total=False)

AccountEndTag = TypedDict("AccountEndTag", {
    "phone": "str",
    "tag": "AccountsTag",
}, total=False)

AccountExportNames = TypedDict("AccountExportNames", {
    "purpose": "str",
}, total=False)

AccountListOpen = TypedDict("AccountListOpen", {
    "name": "str",
    "purpose": "str",
}, total=False)

AccountMoveEnrolment = TypedDict("AccountMoveEnrolment", {
    "kind": "Literal['ENROLMENT', 'FILING', 'BENEFIT', 'MEDICATION', 'INSTITUTION', 'AID', 'PRESCRIPTION', 'BLACK', 'WHITE', 'SUSPENSION', 'AGREEMENT', 'STATION', 'LICENCE', 'RIGHT']",
    "number": "str",
    "reason": "str",
    "version": "int",
}, total=False)

AccountName = TypedDict("AccountName", {
    "name": "str",
}, total=False)

AccountOpen = TypedDict("AccountOpen", {
    "authorisation": "str",
    "purpose": "str",
}, total=False)

AccountPayee = TypedDict("AccountPayee", {
    "account": "str",
    "bank": "str",
    "city": "str",
    "holder": "str",
    "person": "str",
    "replace": "bool",
    "unit": "str",
    "use": "str",
}, total=False)

AccountSetStanding = TypedDict("AccountSetStanding", {
    "standing": "AccountsStanding",
}, total=False)

AccountTrails = TypedDict("AccountTrails", {
    "keys": "list[str]",
}, total=False)

AccountsIdentityCheck = TypedDict("AccountsIdentityCheck", {
    "means": "Literal['FACE', 'CARRIER', 'SMS', 'ID_CARD', 'INSURANCE_CODE']",
    "outcome": "Literal['FAILED', 'RECOGNISED', 'VERIFIED']",
    "provider": "str",
    "purpose": "str",
    "reference": "str",
    "timeMs": "int",
}, total=False)

AccountsStanding = TypedDict("AccountsStanding", {
    "by": "str",
    "chosen": "bool",
    "fromDate": "int",
    "institution": "str",
    "kind": "Literal['ENROLMENT', 'FILING', 'BENEFIT', 'MEDICATION', 'INSTITUTION', 'AID', 'PRESCRIPTION', 'BLACK', 'WHITE', 'SUSPENSION', 'AGREEMENT', 'STATION', 'LICENCE', 'RIGHT']",
    "number": "str",
    "place": "str",
    "scope": "str",
    "status": "Literal['PROPOSED', 'IN_FORCE', 'ENDED']",
    "untilDate": "int",
}, total=False)

AccountsTag = TypedDict("AccountsTag", {
    "kind": "Literal['PHONE', 'INSURED_CODE', 'FORMER']",
    "tag": "str",
}, total=False)

AidCheck = TypedDict("AidCheck", {
    "measure": "Literal['eligible', 'selfPaid', 'paid']",
    "persons": "list[str]",
    "thresholds": "str",
    "year": "int",
}, total=False)

AidList = TypedDict("AidList", {
    "dueDate": "int",
    "measure": "Literal['eligible', 'selfPaid', 'paid']",
    "recipient": "str",
    "thresholds": "str",
    "year": "int",
}, total=False)

Appoint = TypedDict("Appoint", {
    "manager": "bool",
    "name": "str",
    "newPassword": "bool",
    "posts": "list[str]",
}, total=False)

ArchiveAddReader = TypedDict("ArchiveAddReader", {
    "member": "str",
}, total=False)

ArchiveCertificateOfOriginals = TypedDict("ArchiveCertificateOfOriginals", {
    "authorisation": "str",
    "purpose": "str",
    "use": "str",
}, total=False)

ArchiveCheck = TypedDict("ArchiveCheck", {
    "check": "ArchivesCheck",
}, total=False)

ArchiveLayout = TypedDict("ArchiveLayout", {
    "authorisation": "str",
    "format": "Literal['pdf', 'ofd']",
    "purpose": "str",
    "use": "str",
}, total=False)

ArchiveOpen = TypedDict("ArchiveOpen", {
    "authorisation": "str",
    "purpose": "str",
    "version": "int",
}, total=False)

ArchivePreview = TypedDict("ArchivePreview", {
    "authorisation": "str",
    "purpose": "str",
    "use": "str",
}, total=False)

ArchiveRemoveReader = TypedDict("ArchiveRemoveReader", {
    "member": "str",
}, total=False)

ArchiveRevoke = TypedDict("ArchiveRevoke", {
    "reason": "str",
    "version": "int",
}, total=False)

ArchiveTrails = TypedDict("ArchiveTrails", {
    "keys": "list[str]",
}, total=False)

ArchiveTransfer = TypedDict("ArchiveTransfer", {
    "owner": "str",
    "reason": "str",
    "statement": "str",
    "version": "int",
}, total=False)

ArchivesCheck = TypedDict("ArchivesCheck", {
    "authentic": "bool",
    "complete": "bool",
    "problems": "list[str]",
    "secure": "bool",
    "stage": "Literal['FILING', 'TRANSFER', 'PRESERVATION']",
    "timeMs": "int",
    "usable": "bool",
    "version": "int",
}, total=False)

AssignStaff = TypedDict("AssignStaff", {
    "operator": "str",
    "staff": "str",
}, total=False)

AuthorisationAccept = TypedDict("AuthorisationAccept", {
    "person": "str",
    "records": "list[str]",
    "unit": "str",
}, total=False)

AuthorisationApprove = TypedDict("AuthorisationApprove", {
    "reason": "str",
}, total=False)

AuthorisationGrant = TypedDict("AuthorisationGrant", {
    "account": "str",
    "facts": "AuthorisationsFacts",
    "tags": "list[str]",
}, total=False)

AuthorisationRefuse = TypedDict("AuthorisationRefuse", {
    "reason": "str",
}, total=False)

AuthorisationRequest = TypedDict("AuthorisationRequest", {
    "code": "str",
    "facts": "AuthorisationsFacts",
}, total=False)

AuthorisationRevoke = TypedDict("AuthorisationRevoke", {
    "reason": "str",
}, total=False)

AuthorisationsFacts = TypedDict("AuthorisationsFacts", {
    "code": "str",
    "custodian": "str",
    "expiresMs": "int",
    "fromDate": "int",
    "grantee": "str",
    "kinds": "list[str]",
    "levels": "int",
    "outlet": "Literal['COUNTER', 'WIDGET', 'QR_CODE', 'APP', 'TERMINAL']",
    "purpose": "str",
    "records": "list[str]",
    "untilDate": "int",
    "uses": "int",
}, total=False)

BudgetCertificateOfOriginals = TypedDict("BudgetCertificateOfOriginals", {
    "authorisation": "str",
    "purpose": "str",
    "use": "str",
}, total=False)

BudgetOpen = TypedDict("BudgetOpen", {
    "authorisation": "str",
    "purpose": "str",
}, total=False)

ChangePassword = TypedDict("ChangePassword", {
    "password": "str",
}, total=False)

ChangeRules = TypedDict("ChangeRules", {
    "adopt": "list[Literal['settlement', 'publication', 'archive', 'claim']]",
    "answerUses": "bool",
    "feedback": "ChangeRulesFeedback",
    "flows": "list[Literal['attribute', 'compare', 'sync', 'feedback', 'queries', 'filings', 'vouchers', 'passing', 'applications', 'releases', 'postings', 'batches', 'results']]",
    "index": "list[Literal['account', 'invoice', 'settlement', 'statement', 'archive', 'claim', 'fund', 'payment', 'budget']]",
    "linkLate": "bool",
    "partners": "ChangeRulesPartners",
    "registrars": "list[str]",
}, total=False)

ChangeRulesFeedback = TypedDict("ChangeRulesFeedback", {
    "channel": "str",
    "member": "str",
}, total=False)

ChangeRulesPartners = TypedDict("ChangeRulesPartners", {
    "centre": "ChangeRulesPartnersCentre",
    "finance": "ChangeRulesPartnersFinance",
    "national": "ChangeRulesPartnersNational",
    "trading": "ChangeRulesPartnersTrading",
}, total=False)

ChangeRulesPartnersCentre = TypedDict("ChangeRulesPartnersCentre", {
    "channel": "str",
    "member": "str",
}, total=False)

ChangeRulesPartnersFinance = TypedDict("ChangeRulesPartnersFinance", {
    "channel": "str",
    "member": "str",
}, total=False)

ChangeRulesPartnersNational = TypedDict("ChangeRulesPartnersNational", {
    "channel": "str",
    "member": "str",
}, total=False)

ChangeRulesPartnersTrading = TypedDict("ChangeRulesPartnersTrading", {
    "channel": "str",
    "member": "str",
}, total=False)

CheckPerson = TypedDict("CheckPerson", {
    "application": "str",
    "authorisation": "str",
    "challenge": "str",
    "code": "str",
    "grantee": "str",
    "means": "Literal['face', 'carrier', 'sms', 'idCard']",
    "name": "str",
    "person": "str",
    "phone": "str",
    "picture": "str",
    "purpose": "str",
}, total=False)

ClaimAccept = TypedDict("ClaimAccept", {
    "reason": "str",
    "version": "int",
}, total=False)

ClaimAddReader = TypedDict("ClaimAddReader", {
    "member": "str",
}, total=False)

ClaimAnnulReview = TypedDict("ClaimAnnulReview", {
    "reason": "str",
    "version": "int",
}, total=False)

ClaimApprove = TypedDict("ClaimApprove", {
    "despiteDifferences": "bool",
    "institutions": "list[str]",
    "reason": "str",
    "version": "int",
}, total=False)

ClaimAssess = TypedDict("ClaimAssess", {
    "assessment": "ClaimsAssessment",
    "calculation": "ClaimsCalculation",
    "distinct": "str",
    "reason": "str",
    "regions": "list[ClaimsRegion]",
    "setOffs": "list[ClaimsSetOff]",
    "sharesFen": "list[int]",
    "version": "int",
    "yearly": "bool",
}, total=False)

ClaimCalculate = TypedDict("ClaimCalculate", {
    "admissionDate": "int",
    "applicant": "ClaimCalculateApplicant",
    "care": "str",
    "careDate": "int",
    "check": "ClaimCalculateCheck",
    "classBFen": "int",
    "grade": "str",
    "insurance": "str",
    "invoices": "list[str]",
    "overLimitFen": "int",
    "payee": "ClaimCalculatePayee",
    "policy": "str",
    "region": "str",
    "settlements": "list[str]",
    "uncoveredFen": "int",
    "verify": "ClaimCalculateVerify",
    "version": "int",
}, total=False)

ClaimCalculateApplicant = TypedDict("ClaimCalculateApplicant", {
    "identityNumber": "str",
    "name": "str",
}, total=False)

ClaimCalculateCheck = TypedDict("ClaimCalculateCheck", {
    "outcome": "dict[str, Any]",
    "salt": "str",
}, total=False)

ClaimCalculatePayee = TypedDict("ClaimCalculatePayee", {
    "account": "str",
    "bank": "str",
    "city": "str",
    "name": "str",
}, total=False)

ClaimCalculateVerify = TypedDict("ClaimCalculateVerify", {
    "challenge": "str",
    "code": "str",
    "means": "Literal['face', 'carrier', 'sms', 'idCard']",
    "phone": "str",
    "picture": "str",
}, total=False)

ClaimCertificateOfOriginals = TypedDict("ClaimCertificateOfOriginals", {
    "authorisation": "str",
    "purpose": "str",
    "use": "str",
}, total=False)

ClaimCheckDebt = TypedDict("ClaimCheckDebt", {
    "fund": "Literal['POOLED', 'SERIOUS', 'ACCOUNT', 'CIVIL', 'AID', 'OTHER']",
    "homeRegion": "str",
    "institution": "str",
    "insurance": "str",
    "leftOut": "list[ClaimsLeftOut]",
    "period": "int",
}, total=False)

ClaimComplete = TypedDict("ClaimComplete", {
    "reason": "str",
    "version": "int",
}, total=False)

ClaimConfirmBasis = TypedDict("ClaimConfirmBasis", {
    "reason": "str",
    "version": "int",
}, total=False)

ClaimCorrect = TypedDict("ClaimCorrect", {
    "catalogues": "list[str]",
    "differenceFen": "int",
    "distinct": "str",
    "invoice": "str",
    "policies": "list[str]",
    "reason": "str",
}, total=False)

ClaimDecide = TypedDict("ClaimDecide", {
    "despiteDifferences": "bool",
    "institutions": "list[str]",
    "reason": "str",
    "version": "int",
}, total=False)

ClaimDifferences = TypedDict("ClaimDifferences", {
    "catalogues": "list[str]",
    "policies": "list[str]",
    "year": "int",
}, total=False)

ClaimGrant = TypedDict("ClaimGrant", {
    "admissionDate": "int",
    "aidFen": "int",
    "care": "str",
    "careDate": "int",
    "classBFen": "int",
    "distinct": "str",
    "grade": "str",
    "grantedFen": "int",
    "overLimitFen": "int",
    "policy": "str",
    "reason": "str",
    "seriousFen": "int",
    "uncoveredFen": "int",
    "version": "int",
}, total=False)

ClaimMake = TypedDict("ClaimMake", {
    "admissionDate": "int",
    "aidFen": "int",
    "applicant": "ClaimMakeApplicant",
    "care": "str",
    "careDate": "int",
    "check": "ClaimMakeCheck",
    "classBFen": "int",
    "distinct": "str",
    "grade": "str",
    "grantedFen": "int",
    "insurance": "str",
    "invoices": "list[str]",
    "overLimitFen": "int",
    "payee": "ClaimMakePayee",
    "policy": "str",
    "reason": "str",
    "region": "str",
    "relation": "Literal['proxy', 'guardian', 'heir', 'carer']",
    "seriousFen": "int",
    "settlements": "list[str]",
    "uncoveredFen": "int",
    "verify": "ClaimMakeVerify",
    "version": "int",
}, total=False)

ClaimMakeApplicant = TypedDict("ClaimMakeApplicant", {
    "identityNumber": "str",
    "name": "str",
}, total=False)

ClaimMakeCheck = TypedDict("ClaimMakeCheck", {
    "outcome": "dict[str, Any]",
    "salt": "str",
}, total=False)

ClaimMakePayee = TypedDict("ClaimMakePayee", {
    "account": "str",
    "bank": "str",
    "city": "str",
    "name": "str",
}, total=False)

ClaimMakeVerify = TypedDict("ClaimMakeVerify", {
    "challenge": "str",
    "code": "str",
    "means": "Literal['face', 'carrier', 'sms', 'idCard']",
    "phone": "str",
    "picture": "str",
}, total=False)

ClaimNamePayee = TypedDict("ClaimNamePayee", {
    "account": "str",
    "bank": "str",
    "city": "str",
    "holder": "str",
    "person": "str",
    "reason": "str",
    "relation": "Literal['proxy', 'guardian', 'heir', 'carer']",
    "replace": "bool",
    "unit": "str",
    "version": "int",
}, total=False)

ClaimOpen = TypedDict("ClaimOpen", {
    "authorisation": "str",
    "purpose": "str",
}, total=False)

ClaimPapers = TypedDict("ClaimPapers", {
    "admissionDate": "int",
    "care": "str",
    "careDate": "int",
    "classBFen": "int",
    "grade": "str",
    "overLimitFen": "int",
    "policy": "str",
    "uncoveredFen": "int",
}, total=False)

ClaimPass = TypedDict("ClaimPass", {
    "account": "str",
    "holder": "str",
    "reason": "str",
    "relation": "Literal['proxy', 'guardian', 'heir', 'carer']",
    "version": "int",
}, total=False)

ClaimPayer = TypedDict("ClaimPayer", {
    "identityNumber": "str",
    "invoices": "list[str]",
}, total=False)

ClaimRefuse = TypedDict("ClaimRefuse", {
    "reason": "str",
    "version": "int",
}, total=False)

ClaimRemoveReader = TypedDict("ClaimRemoveReader", {
    "member": "str",
}, total=False)

ClaimReturn = TypedDict("ClaimReturn", {
    "reason": "str",
    "version": "int",
}, total=False)

ClaimReview = TypedDict("ClaimReview", {
    "reason": "str",
    "version": "int",
}, total=False)

ClaimTrails = TypedDict("ClaimTrails", {
    "keys": "list[str]",
}, total=False)

ClaimWithdraw = TypedDict("ClaimWithdraw", {
    "reason": "str",
    "version": "int",
}, total=False)

ClaimWriteOff = TypedDict("ClaimWriteOff", {
    "amountFen": "int",
    "reason": "str",
}, total=False)

ClaimsAmounts = TypedDict("ClaimsAmounts", {
    "aidFen": "int",
    "pooledFen": "int",
    "seriousFen": "int",
}, total=False)

ClaimsAssessment = TypedDict("ClaimsAssessment", {
    "catalogue": "str",
    "classBFen": "int",
    "eligibleFen": "int",
    "grantedFen": "int",
    "items": "list[StatementsLine]",
    "overLimitFen": "int",
    "uncoveredFen": "int",
    "version": "int",
}, total=False)

ClaimsBill = TypedDict("ClaimsBill", {
    "admissionDate": "int",
    "care": "Literal['UNSTATED', 'OUTPATIENT', 'INPATIENT', 'CHRONIC', 'PHARMACY', 'MATERNITY']",
    "careDate": "int",
    "classBFen": "int",
    "deductedFen": "list[int]",
    "dueFen": "list[int]",
    "eligibleFen": "int",
    "granted": "ClaimsAmounts",
    "invoice": "str",
    "limited": "bool",
    "otherFundsFen": "int",
    "policy": "int",
    "region": "str",
    "replaces": "str",
    "rows": "list[int]",
    "settlement": "str",
    "source": "Literal['ISSUE', 'DISCHARGE', 'VISIT', 'SETTLEMENT', 'HANDLER']",
    "stated": "ClaimsAmounts",
    "visit": "str",
}, total=False)

ClaimsCalculation = TypedDict("ClaimsCalculation", {
    "bills": "list[ClaimsBill]",
    "care": "Literal['UNSTATED', 'OUTPATIENT', 'INPATIENT', 'CHRONIC', 'PHARMACY', 'MATERNITY']",
    "catalogues": "list[str]",
    "codes": "list[str]",
    "grade": "str",
    "insurance": "str",
    "policies": "list[ClaimsCalculationPolicy]",
    "tags": "list[str]",
    "typed": "bool",
    "yearFen": "int",
}, total=False)

ClaimsCalculationPolicy = TypedDict("ClaimsCalculationPolicy", {
    "name": "str",
    "version": "int",
}, total=False)

ClaimsLeftOut = TypedDict("ClaimsLeftOut", {
    "fen": "int",
    "period": "int",
    "settlement": "str",
}, total=False)

ClaimsRegion = TypedDict("ClaimsRegion", {
    "code": "str",
    "fen": "int",
    "period": "int",
}, total=False)

ClaimsSetOff = TypedDict("ClaimsSetOff", {
    "claim": "str",
    "fen": "int",
    "period": "int",
}, total=False)

ConfirmAppointment = TypedDict("ConfirmAppointment", {
    "drop": "bool",
    "id": "str",
}, total=False)

ConfirmStaff = TypedDict("ConfirmStaff", {
    "id": "str",
}, total=False)

DrawCode = TypedDict("DrawCode", {
    "text": "str",
}, total=False)

FileScans = TypedDict("FileScans", {
    "about": "str",
    "channel": "str",
    "code": "str",
    "date": "int",
    "files": "list[str]",
    "institution": "str",
    "keptElsewhere": "bool",
    "names": "list[str]",
    "person": "str",
    "place": "str",
    "record": "str",
    "reference": "str",
    "remark": "str",
    "title": "str",
    "version": "int",
    "years": "int",
}, total=False)

FindPerson = TypedDict("FindPerson", {
    "account": "str",
    "person": "str",
    "unit": "str",
}, total=False)

FundAccept = TypedDict("FundAccept", {
    "reason": "str",
    "version": "int",
}, total=False)

FundAdd = TypedDict("FundAdd", {
    "payments": "list[FundsAddEntry]",
}, total=False)

FundAddReader = TypedDict("FundAddReader", {
    "member": "str",
}, total=False)

FundApprove = TypedDict("FundApprove", {
    "despiteSilence": "bool",
    "reason": "str",
    "version": "int",
}, total=False)

FundCertificateOfOriginals = TypedDict("FundCertificateOfOriginals", {
    "authorisation": "str",
    "purpose": "str",
    "use": "str",
}, total=False)

FundCorrect = TypedDict("FundCorrect", {
    "reason": "str",
    "result": "FundsResult",
}, total=False)

FundForward = TypedDict("FundForward", {
    "channel": "str",
    "recipient": "str",
}, total=False)

FundOpen = TypedDict("FundOpen", {
    "authorisation": "str",
    "purpose": "str",
}, total=False)

FundOrder = TypedDict("FundOrder", {
    "despiteSilence": "bool",
    "despiteSuspensions": "bool",
    "reason": "str",
    "version": "int",
}, total=False)

FundOrderFile = TypedDict("FundOrderFile", {
    "account": "str",
    "despiteSilence": "bool",
    "despiteSuspensions": "bool",
    "format": "Literal['icbc', 'cmb', 'text']",
    "profile": "dict[str, Any]",
    "reason": "str",
    "version": "int",
}, total=False)

FundOverride = TypedDict("FundOverride", {
    "payments": "list[str]",
    "reason": "str",
}, total=False)

FundPick = TypedDict("FundPick", {
    "account": "str",
    "bank": "str",
    "banks": "list[FundPickBanks]",
    "claims": "list[str]",
    "date": "int",
    "summary": "str",
}, total=False)

FundPickBanks = TypedDict("FundPickBanks", {
    "bank": "str",
    "city": "str",
    "claim": "str",
}, total=False)

FundReceive = TypedDict("FundReceive", {
    "file": "str",
    "reason": "str",
}, total=False)

FundRecheck = TypedDict("FundRecheck", {
    "reason": "str",
    "version": "int",
}, total=False)

FundReconcile = TypedDict("FundReconcile", {
    "paid": "FundsTally",
    "reason": "str",
    "unpaid": "FundsTally",
    "version": "int",
}, total=False)

FundRelease = TypedDict("FundRelease", {
    "payments": "list[str]",
    "reason": "str",
}, total=False)

FundRemoveReader = TypedDict("FundRemoveReader", {
    "member": "str",
}, total=False)

FundReport = TypedDict("FundReport", {
    "results": "list[FundsResult]",
}, total=False)

FundReturn = TypedDict("FundReturn", {
    "reason": "str",
    "version": "int",
}, total=False)

FundReview = TypedDict("FundReview", {
    "reason": "str",
    "version": "int",
}, total=False)

FundRevoke = TypedDict("FundRevoke", {
    "reason": "str",
    "version": "int",
}, total=False)

FundSetTerms = TypedDict("FundSetTerms", {
    "account": "str",
}, total=False)

FundStop = TypedDict("FundStop", {
    "payments": "list[str]",
    "reason": "str",
}, total=False)

FundTrails = TypedDict("FundTrails", {
    "keys": "list[str]",
}, total=False)

FundsAddEntry = TypedDict("FundsAddEntry", {
    "amountFen": "int",
    "claims": "list[str]",
    "name": "str",
    "replaces": "str",
}, total=False)

FundsResult = TypedDict("FundsResult", {
    "amountFen": "int",
    "code": "str",
    "entry": "str",
    "payment": "str",
    "status": "Literal['WAITING', 'PAID', 'FAILED', 'BOUNCED', 'STOPPED', 'ANNULLED']",
    "timeMs": "int",
}, total=False)

FundsTally = TypedDict("FundsTally", {
    "count": "int",
    "fen": "int",
}, total=False)

InvoiceAddReader = TypedDict("InvoiceAddReader", {
    "channel": "str",
    "member": "str",
    "recipient": "str",
}, total=False)

InvoiceCertificateOfOriginals = TypedDict("InvoiceCertificateOfOriginals", {
    "authorisation": "str",
    "purpose": "str",
    "use": "str",
}, total=False)

InvoiceConfirmPayer = TypedDict("InvoiceConfirmPayer", {
    "person": "str",
}, total=False)

InvoiceExchangePaper = TypedDict("InvoiceExchangePaper", {
    "paperCode": "str",
    "paperNumber": "str",
}, total=False)

InvoiceLayout = TypedDict("InvoiceLayout", {
    "authorisation": "str",
    "format": "Literal['pdf', 'ofd']",
    "purpose": "str",
    "use": "str",
}, total=False)

InvoiceLock = TypedDict("InvoiceLock", {
    "channel": "str",
    "expiresMs": "int",
    "purpose": "str",
    "recipient": "str",
}, total=False)

InvoiceOpen = TypedDict("InvoiceOpen", {
    "authorisation": "str",
    "purpose": "str",
}, total=False)

InvoicePost = TypedDict("InvoicePost", {
    "amountFen": "int",
    "channel": "str",
    "postingId": "str",
    "recipient": "str",
}, total=False)

InvoicePreview = TypedDict("InvoicePreview", {
    "authorisation": "str",
    "purpose": "str",
    "use": "str",
}, total=False)

InvoiceRemoveReader = TypedDict("InvoiceRemoveReader", {
    "channel": "str",
    "member": "str",
    "recipient": "str",
}, total=False)

InvoiceReportPayment = TypedDict("InvoiceReportPayment", {
    "payment": "InvoicesPayment",
    "postingId": "str",
}, total=False)

InvoiceTrails = TypedDict("InvoiceTrails", {
    "keys": "list[str]",
}, total=False)

InvoiceUnlock = TypedDict("InvoiceUnlock", {
    "channel": "str",
    "recipient": "str",
}, total=False)

InvoiceUnpost = TypedDict("InvoiceUnpost", {
    "channel": "str",
    "postingId": "str",
    "recipient": "str",
}, total=False)

InvoicesPayment = TypedDict("InvoicesPayment", {
    "amountFen": "int",
    "timeMs": "int",
    "transaction": "str",
}, total=False)

IssueCode = TypedDict("IssueCode", {
    "person": "str",
    "unit": "str",
}, total=False)

KeepImportList = TypedDict("KeepImportList", {
    "rows": "list[dict[str, Any]]",
    "summary": "dict[str, Any]",
}, total=False)

LogIn = TypedDict("LogIn", {
    "operator": "str",
    "password": "str",
}, total=False)

MonthApprove = TypedDict("MonthApprove", {
    "despiteDifferences": "bool",
    "fund": "str",
    "institutions": "list[str]",
    "insurance": "str",
    "reason": "str",
    "totalFen": "int",
}, total=False)

MonthClaim = TypedDict("MonthClaim", {
    "distinct": "list[MonthClaimDistinct]",
    "dueDate": "int",
    "fund": "str",
    "institutions": "list[str]",
    "insurance": "str",
    "place": "str",
    "reason": "str",
}, total=False)

MonthClaimDistinct = TypedDict("MonthClaimDistinct", {
    "reason": "str",
    "settlement": "str",
}, total=False)

MonthClear = TypedDict("MonthClear", {
    "distinct": "list[MonthClearDistinct]",
    "fund": "str",
    "institutions": "list[str]",
    "insurance": "str",
    "place": "str",
    "reason": "str",
}, total=False)

MonthClearDistinct = TypedDict("MonthClearDistinct", {
    "reason": "str",
    "settlement": "str",
}, total=False)

MonthPay = TypedDict("MonthPay", {
    "account": "str",
    "bank": "str",
    "batch": "str",
    "date": "int",
    "fund": "str",
    "institutions": "list[str]",
    "insurance": "str",
    "reason": "str",
    "summary": "str",
    "totalFen": "int",
}, total=False)

MonthRefuse = TypedDict("MonthRefuse", {
    "fund": "str",
    "institutions": "list[str]",
    "insurance": "str",
    "reason": "str",
    "totalFen": "int",
}, total=False)

MonthReport = TypedDict("MonthReport", {
    "dueDate": "int",
    "insurance": "str",
    "recipient": "str",
    "region": "str",
}, total=False)

MonthReturn = TypedDict("MonthReturn", {
    "fund": "str",
    "institutions": "list[str]",
    "insurance": "str",
    "reason": "str",
    "totalFen": "int",
}, total=False)

MonthReview = TypedDict("MonthReview", {
    "fund": "str",
    "institutions": "list[str]",
    "insurance": "str",
    "reason": "str",
    "totalFen": "int",
}, total=False)

MonthStays = TypedDict("MonthStays", {
    "fund": "str",
    "institutions": "list[str]",
    "insurance": "str",
    "reason": "str",
}, total=False)

OpenAccount = TypedDict("OpenAccount", {
    "insurance": "str",
    "name": "str",
    "person": "str",
    "place": "str",
    "unit": "str",
}, total=False)

PacketOpen = TypedDict("PacketOpen", {
    "purpose": "str",
}, total=False)

PapersEnter = TypedDict("PapersEnter", {
    "scan": "str",
    "table": "str",
}, total=False)

PaymentCertificateOfOriginals = TypedDict("PaymentCertificateOfOriginals", {
    "authorisation": "str",
    "purpose": "str",
    "use": "str",
}, total=False)

PaymentOpen = TypedDict("PaymentOpen", {
    "authorisation": "str",
    "purpose": "str",
}, total=False)

PersonYear = TypedDict("PersonYear", {
    "person": "str",
    "policies": "list[str]",
    "sealed": "bool",
    "year": "int",
}, total=False)

Propose = TypedDict("Propose", {
    "changes": "list[dict[str, Any]]",
    "hours": "int",
    "reason": "str",
}, total=False)

PublicationApprove = TypedDict("PublicationApprove", {
    "reason": "str",
    "version": "int",
}, total=False)

PublicationAssess = TypedDict("PublicationAssess", {
    "care": "str",
    "charges": "list[PublicationAssessCharges]",
    "codes": "str",
    "date": "int",
    "earlierEligibleFen": "int",
    "earlierPaidFen": "list[int]",
    "grade": "str",
    "groups": "list[str]",
    "place": "str",
    "policy": "str",
}, total=False)

PublicationAssessCharges = TypedDict("PublicationAssessCharges", {
    "amountFen": "int",
    "code": "str",
    "quantity": "int | str",
}, total=False)

PublicationDiscard = TypedDict("PublicationDiscard", {
    "reason": "str",
    "version": "int",
}, total=False)

PublicationOpen = TypedDict("PublicationOpen", {
    "authorisation": "str",
    "purpose": "str",
}, total=False)

PublicationSetItems = TypedDict("PublicationSetItems", {
    "items": "list[PublicationsItem]",
}, total=False)

PublicationTrails = TypedDict("PublicationTrails", {
    "keys": "list[str]",
}, total=False)

PublicationValue = TypedDict("PublicationValue", {
    "through": "int",
}, total=False)

PublicationWithdraw = TypedDict("PublicationWithdraw", {
    "reason": "str",
    "version": "int",
}, total=False)

PublicationsAgain = TypedDict("PublicationsAgain", {
    "deductibleFen": "int",
}, total=False)

PublicationsBenefit = TypedDict("PublicationsBenefit", {
    "capFen": "int",
    "deductibleFen": "int",
    "tiers": "list[PublicationsTier]",
}, total=False)

PublicationsCharge = TypedDict("PublicationsCharge", {
    "firstSelfPaidBp": "int",
    "grade": "Literal['NONE', 'A', 'B']",
    "limit": "int",
    "name": "str",
}, total=False)

PublicationsItem = TypedDict("PublicationsItem", {
    "code": "str",
    "endedDate": "int",
    "sources": "PublicationsSources",
    "term": "PublicationsTerm",
}, total=False)

PublicationsMapping = TypedDict("PublicationsMapping", {
    "code": "str",
}, total=False)

PublicationsRow = TypedDict("PublicationsRow", {
    "again": "PublicationsAgain",
    "benefit": "PublicationsBenefit",
    "capCare": "list[Literal['UNSTATED', 'OUTPATIENT', 'INPATIENT', 'CHRONIC', 'PHARMACY', 'MATERNITY']]",
    "care": "list[Literal['UNSTATED', 'OUTPATIENT', 'INPATIENT', 'CHRONIC', 'PHARMACY', 'MATERNITY']]",
    "deductibleCapFen": "int",
    "deductibleCare": "list[Literal['UNSTATED', 'OUTPATIENT', 'INPATIENT', 'CHRONIC', 'PHARMACY', 'MATERNITY']]",
    "firstSelfPaidBp": "int",
    "fund": "Literal['POOLED', 'SERIOUS', 'ACCOUNT', 'CIVIL', 'AID', 'OTHER']",
    "further": "bool",
    "furtherGroups": "list[str]",
    "grade": "str",
    "group": "str",
    "laterDeductiblesFen": "list[int]",
    "period": "Literal['VISIT', 'DAY', 'MONTH', 'QUARTER']",
    "periodCapFen": "int",
    "place": "Literal['ANYWHERE', 'LOCAL', 'FILED', 'UNFILED']",
    "reach": "Literal['UNLIMITED', 'PROVINCE', 'BEYOND']",
    "withClassB": "bool",
    "withoutDeductible": "bool",
    "yearly": "bool",
    "yearlyBands": "bool",
}, total=False)

PublicationsScheme = TypedDict("PublicationsScheme", {
    "rows": "list[PublicationsRow]",
}, total=False)

PublicationsSource = TypedDict("PublicationsSource", {
    "classBBp": "int",
    "fromDate": "int",
    "group": "str",
    "id": "str",
    "property": "Literal['LISTED', 'GRADE', 'LIMIT', 'SHARE']",
    "region": "str",
    "sort": "str",
    "untilDate": "int",
    "updated": "int",
    "value": "int",
    "withdrawn": "bool",
}, total=False)

PublicationsSources = TypedDict("PublicationsSources", {
    "rows": "list[PublicationsSource]",
}, total=False)

PublicationsTerm = TypedDict("PublicationsTerm", {
    "benefit": "PublicationsBenefit",
    "charge": "PublicationsCharge",
    "fromDate": "int",
    "mapping": "PublicationsMapping",
    "scheme": "PublicationsScheme",
    "threshold": "PublicationsThreshold",
    "untilDate": "int",
}, total=False)

PublicationsThreshold = TypedDict("PublicationsThreshold", {
    "least": "int",
    "most": "int",
}, total=False)

PublicationsTier = TypedDict("PublicationsTier", {
    "aboveFen": "int",
    "ratioBp": "int",
}, total=False)

SendApplication = TypedDict("SendApplication", {
    "applicant": "SendApplicationApplicant",
    "check": "SendApplicationCheck",
    "insurance": "str",
    "invoices": "list[str]",
    "number": "str",
    "payee": "SendApplicationPayee",
    "region": "str",
    "settlements": "list[str]",
    "verify": "SendApplicationVerify",
}, total=False)

SendApplicationApplicant = TypedDict("SendApplicationApplicant", {
    "identityNumber": "str",
    "name": "str",
}, total=False)

SendApplicationCheck = TypedDict("SendApplicationCheck", {
    "outcome": "dict[str, Any]",
    "salt": "str",
}, total=False)

SendApplicationPayee = TypedDict("SendApplicationPayee", {
    "account": "str",
    "bank": "str",
    "city": "str",
    "name": "str",
}, total=False)

SendApplicationVerify = TypedDict("SendApplicationVerify", {
    "challenge": "str",
    "code": "str",
    "means": "Literal['face', 'carrier', 'sms', 'idCard']",
    "phone": "str",
    "picture": "str",
}, total=False)

SendSmsCode = TypedDict("SendSmsCode", {
    "account": "str",
    "grantee": "str",
    "holder": "str",
    "name": "str",
    "person": "str",
    "phone": "str",
    "purpose": "str",
}, total=False)

SettlementAddReader = TypedDict("SettlementAddReader", {
    "member": "str",
}, total=False)

SettlementCertificateOfOriginals = TypedDict("SettlementCertificateOfOriginals", {
    "authorisation": "str",
    "purpose": "str",
    "use": "str",
}, total=False)

SettlementConfirm = TypedDict("SettlementConfirm", {
    "reason": "str",
    "version": "int",
}, total=False)

SettlementConfirmDecision = TypedDict("SettlementConfirmDecision", {
    "invoice": "str",
    "reason": "str",
    "verdict": "Literal['NONE', 'ACCEPT', 'RELEASE', 'WAIVE']",
}, total=False)

SettlementDecide = TypedDict("SettlementDecide", {
    "invoice": "str",
    "reason": "str",
    "verdict": "Literal['NONE', 'ACCEPT', 'RELEASE', 'WAIVE']",
}, total=False)

SettlementLayout = TypedDict("SettlementLayout", {
    "authorisation": "str",
    "format": "Literal['pdf', 'ofd']",
    "purpose": "str",
    "use": "str",
}, total=False)

SettlementLink = TypedDict("SettlementLink", {
    "invoice": "str",
}, total=False)

SettlementOpen = TypedDict("SettlementOpen", {
    "authorisation": "str",
    "purpose": "str",
}, total=False)

SettlementPreview = TypedDict("SettlementPreview", {
    "authorisation": "str",
    "purpose": "str",
    "use": "str",
}, total=False)

SettlementRefund = TypedDict("SettlementRefund", {
    "channel": "str",
    "reason": "str",
    "recipient": "str",
    "version": "int",
}, total=False)

SettlementRemoveReader = TypedDict("SettlementRemoveReader", {
    "member": "str",
}, total=False)

SettlementReserve = TypedDict("SettlementReserve", {
    "invoice": "str",
}, total=False)

SettlementRevoke = TypedDict("SettlementRevoke", {
    "channel": "str",
    "reason": "str",
    "recipient": "str",
    "version": "int",
}, total=False)

SettlementTrails = TypedDict("SettlementTrails", {
    "keys": "list[str]",
}, total=False)

SettlementUpload = TypedDict("SettlementUpload", {
    "channel": "str",
    "recipient": "str",
    "revoke": "bool",
}, total=False)

SettlementVoid = TypedDict("SettlementVoid", {
    "channel": "str",
    "reason": "str",
    "recipient": "str",
    "version": "int",
}, total=False)

StatementAddReader = TypedDict("StatementAddReader", {
    "member": "str",
}, total=False)

StatementCertificateOfOriginals = TypedDict("StatementCertificateOfOriginals", {
    "authorisation": "str",
    "purpose": "str",
    "use": "str",
}, total=False)

StatementConfirm = TypedDict("StatementConfirm", {
    "reason": "str",
    "version": "int",
}, total=False)

StatementDispute = TypedDict("StatementDispute", {
    "reason": "str",
    "version": "int",
}, total=False)

StatementGap = TypedDict("StatementGap", {
    "baseFen": "int",
    "basis": "Literal['accrual', 'cash', 'reported']",
    "dueDate": "int",
    "governmentFen": "int",
    "insurance": "str",
    "own": "bool",
    "recipient": "str",
    "region": "str",
    "reports": "list[str]",
    "shares": "str",
    "update": "bool",
    "year": "int",
}, total=False)

StatementLayout = TypedDict("StatementLayout", {
    "format": "Literal['pdf', 'ofd']",
}, total=False)

StatementOpen = TypedDict("StatementOpen", {
    "authorisation": "str",
    "purpose": "str",
}, total=False)

StatementRemoveReader = TypedDict("StatementRemoveReader", {
    "member": "str",
}, total=False)

StatementTrails = TypedDict("StatementTrails", {
    "keys": "list[str]",
}, total=False)

StatementUphold = TypedDict("StatementUphold", {
    "reason": "str",
    "version": "int",
}, total=False)

StatementWithdraw = TypedDict("StatementWithdraw", {
    "reason": "str",
    "version": "int",
}, total=False)

StatementsLine = TypedDict("StatementsLine", {
    "count": "int",
    "fen": "int",
    "item": "str",
}, total=False)

StoreBankProfile = TypedDict("StoreBankProfile", {
    "profile": "dict[str, Any]",
}, total=False)

Vote = TypedDict("Vote", {
    "approve": "bool",
    "opinion": "str",
}, total=False)
