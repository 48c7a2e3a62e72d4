// DO NOT EDIT. Written by scripts/generate-clients.
package yilian;

import java.util.List;
import java.util.Map;

/** The fields that routes take, named after the route. The desk says which it needs. */
public final class Fields {
  private Fields() {}

  public static final class AccountAddTag extends Body {
    public AccountAddTag() { super(Map.of()); }
    public AccountAddTag(Map<String, ?> copied) { super(copied); }
    public AccountAddTag phone(String value) { fields.put("phone", value); return this; }
    public AccountAddTag tag(AccountsTag value) { fields.put("tag", value); return this; }
  }

  public static final class AccountAdoptFiling extends Body {
    public AccountAdoptFiling() { super(Map.of()); }
    public AccountAdoptFiling(Map<String, ?> copied) { super(copied); }
    public AccountAdoptFiling key(String value) { fields.put("key", value); return this; }
    public AccountAdoptFiling standing(AccountsStanding value) { fields.put("standing", value); return this; }
    public AccountAdoptFiling version(long value) { fields.put("version", value); return this; }
  }

  public static final class AccountCertificateOfOriginals extends Body {
    public AccountCertificateOfOriginals() { super(Map.of()); }
    public AccountCertificateOfOriginals(Map<String, ?> copied) { super(copied); }
    public AccountCertificateOfOriginals authorisation(String value) { fields.put("authorisation", value); return this; }
    public AccountCertificateOfOriginals purpose(String value) { fields.put("purpose", value); return this; }
    public AccountCertificateOfOriginals use(String value) { fields.put("use", value); return this; }
  }

  public static final class AccountCheckIdentity extends Body {
    public AccountCheckIdentity() { super(Map.of()); }
    public AccountCheckIdentity(Map<String, ?> copied) { super(copied); }
    public AccountCheckIdentity check(AccountsIdentityCheck value) { fields.put("check", value); return this; }
  }

  public static final class AccountClose extends Body {
    public AccountClose() { super(Map.of()); }
    public AccountClose(Map<String, ?> copied) { super(copied); }
    public AccountClose reason(String value) { fields.put("reason", value); return this; }
    public AccountClose version(long value) { fields.put("version", value); return this; }
  }

  public static final class AccountConfirmStanding extends Body {
    public AccountConfirmStanding() { super(Map.of()); }
    public AccountConfirmStanding(Map<String, ?> copied) { super(copied); }
    /** One of: ENROLMENT, FILING, BENEFIT, MEDICATION, INSTITUTION, AID, PRESCRIPTION, BLACK, WHITE, SUSPENSION, AGREEMENT, STATION, LICENCE, RIGHT. */
    public AccountConfirmStanding kind(String value) { fields.put("kind", value); return this; }
    public AccountConfirmStanding number(String value) { fields.put("number", value); return this; }
    public AccountConfirmStanding reason(String value) { fields.put("reason", value); return this; }
    public AccountConfirmStanding version(long value) { fields.put("version", value); return this; }
  }

  public static final class AccountEndStanding extends Body {
    public AccountEndStanding() { super(Map.of()); }
    public AccountEndStanding(Map<String, ?> copied) { super(copied); }
    /** One of: ENROLMENT, FILING, BENEFIT, MEDICATION, INSTITUTION, AID, PRESCRIPTION, BLACK, WHITE, SUSPENSION, AGREEMENT, STATION, LICENCE, RIGHT. */
    public AccountEndStanding kind(String value) { fields.put("kind", value); return this; }
    public AccountEndStanding number(String value) { fields.put("number", value); return this; }
    public AccountEndStanding reason(String value) { fields.put("reason", value); return this; }
  }

  public static final class AccountEndTag extends Body {
    public AccountEndTag() { super(Map.of()); }
    public AccountEndTag(Map<String, ?> copied) { super(copied); }
    public AccountEndTag phone(String value) { fields.put("phone", value); return this; }
    public AccountEndTag tag(AccountsTag value) { fields.put("tag", value); return this; }
  }

  public static final class AccountExportNames extends Body {
    public AccountExportNames() { super(Map.of()); }
    public AccountExportNames(Map<String, ?> copied) { super(copied); }
    public AccountExportNames purpose(String value) { fields.put("purpose", value); return this; }
  }

  public static final class AccountListOpen extends Body {
    public AccountListOpen() { super(Map.of()); }
    public AccountListOpen(Map<String, ?> copied) { super(copied); }
    public AccountListOpen name(String value) { fields.put("name", value); return this; }
    public AccountListOpen purpose(String value) { fields.put("purpose", value); return this; }
  }

  public static final class AccountMoveEnrolment extends Body {
    public AccountMoveEnrolment() { super(Map.of()); }
    public AccountMoveEnrolment(Map<String, ?> copied) { super(copied); }
    /** One of: ENROLMENT, FILING, BENEFIT, MEDICATION, INSTITUTION, AID, PRESCRIPTION, BLACK, WHITE, SUSPENSION, AGREEMENT, STATION, LICENCE, RIGHT. */
    public AccountMoveEnrolment kind(String value) { fields.put("kind", value); return this; }
    public AccountMoveEnrolment number(String value) { fields.put("number", value); return this; }
    public AccountMoveEnrolment reason(String value) { fields.put("reason", value); return this; }
    public AccountMoveEnrolment version(long value) { fields.put("version", value); return this; }
  }

  public static final class AccountName extends Body {
    public AccountName() { super(Map.of()); }
    public AccountName(Map<String, ?> copied) { super(copied); }
    public AccountName name(String value) { fields.put("name", value); return this; }
  }

  public static final class AccountOpen extends Body {
    public AccountOpen() { super(Map.of()); }
    public AccountOpen(Map<String, ?> copied) { super(copied); }
    public AccountOpen authorisation(String value) { fields.put("authorisation", value); return this; }
    public AccountOpen purpose(String value) { fields.put("purpose", value); return this; }
  }

  public static final class AccountPayee extends Body {
    public AccountPayee() { super(Map.of()); }
    public AccountPayee(Map<String, ?> copied) { super(copied); }
    public AccountPayee account(String value) { fields.put("account", value); return this; }
    public AccountPayee bank(String value) { fields.put("bank", value); return this; }
    public AccountPayee city(String value) { fields.put("city", value); return this; }
    public AccountPayee holder(String value) { fields.put("holder", value); return this; }
    public AccountPayee person(String value) { fields.put("person", value); return this; }
    public AccountPayee replace(boolean value) { fields.put("replace", value); return this; }
    public AccountPayee unit(String value) { fields.put("unit", value); return this; }
    public AccountPayee use(String value) { fields.put("use", value); return this; }
  }

  public static final class AccountSetStanding extends Body {
    public AccountSetStanding() { super(Map.of()); }
    public AccountSetStanding(Map<String, ?> copied) { super(copied); }
    public AccountSetStanding standing(AccountsStanding value) { fields.put("standing", value); return this; }
  }

  public static final class AccountTrails extends Body {
    public AccountTrails() { super(Map.of()); }
    public AccountTrails(Map<String, ?> copied) { super(copied); }
    public AccountTrails keys(List<String> value) { fields.put("keys", value); return this; }
  }

  public static final class AccountsIdentityCheck extends Body {
    public AccountsIdentityCheck() { super(Map.of()); }
    public AccountsIdentityCheck(Map<String, ?> copied) { super(copied); }
    /** One of: FACE, CARRIER, SMS, ID_CARD, INSURANCE_CODE. */
    public AccountsIdentityCheck means(String value) { fields.put("means", value); return this; }
    /** One of: FAILED, RECOGNISED, VERIFIED. */
    public AccountsIdentityCheck outcome(String value) { fields.put("outcome", value); return this; }
    public AccountsIdentityCheck provider(String value) { fields.put("provider", value); return this; }
    public AccountsIdentityCheck purpose(String value) { fields.put("purpose", value); return this; }
    public AccountsIdentityCheck reference(String value) { fields.put("reference", value); return this; }
    public AccountsIdentityCheck timeMs(long value) { fields.put("timeMs", value); return this; }
  }

  public static final class AccountsStanding extends Body {
    public AccountsStanding() { super(Map.of()); }
    public AccountsStanding(Map<String, ?> copied) { super(copied); }
    public AccountsStanding by(String value) { fields.put("by", value); return this; }
    public AccountsStanding chosen(boolean value) { fields.put("chosen", value); return this; }
    public AccountsStanding fromDate(long value) { fields.put("fromDate", value); return this; }
    public AccountsStanding institution(String value) { fields.put("institution", value); return this; }
    /** One of: ENROLMENT, FILING, BENEFIT, MEDICATION, INSTITUTION, AID, PRESCRIPTION, BLACK, WHITE, SUSPENSION, AGREEMENT, STATION, LICENCE, RIGHT. */
    public AccountsStanding kind(String value) { fields.put("kind", value); return this; }
    public AccountsStanding number(String value) { fields.put("number", value); return this; }
    public AccountsStanding place(String value) { fields.put("place", value); return this; }
    public AccountsStanding scope(String value) { fields.put("scope", value); return this; }
    /** One of: PROPOSED, IN_FORCE, ENDED. */
    public AccountsStanding status(String value) { fields.put("status", value); return this; }
    public AccountsStanding untilDate(long value) { fields.put("untilDate", value); return this; }
  }

  public static final class AccountsTag extends Body {
    public AccountsTag() { super(Map.of()); }
    public AccountsTag(Map<String, ?> copied) { super(copied); }
    /** One of: PHONE, INSURED_CODE, FORMER. */
    public AccountsTag kind(String value) { fields.put("kind", value); return this; }
    public AccountsTag tag(String value) { fields.put("tag", value); return this; }
  }

  public static final class AidCheck extends Body {
    public AidCheck() { super(Map.of()); }
    public AidCheck(Map<String, ?> copied) { super(copied); }
    /** One of: eligible, selfPaid, paid. */
    public AidCheck measure(String value) { fields.put("measure", value); return this; }
    public AidCheck persons(List<String> value) { fields.put("persons", value); return this; }
    public AidCheck thresholds(String value) { fields.put("thresholds", value); return this; }
    public AidCheck year(long value) { fields.put("year", value); return this; }
  }

  public static final class AidList extends Body {
    public AidList() { super(Map.of()); }
    public AidList(Map<String, ?> copied) { super(copied); }
    public AidList dueDate(long value) { fields.put("dueDate", value); return this; }
    /** One of: eligible, selfPaid, paid. */
    public AidList measure(String value) { fields.put("measure", value); return this; }
    public AidList recipient(String value) { fields.put("recipient", value); return this; }
    public AidList thresholds(String value) { fields.put("thresholds", value); return this; }
    public AidList year(long value) { fields.put("year", value); return this; }
  }

  public static final class Appoint extends Body {
    public Appoint() { super(Map.of()); }
    public Appoint(Map<String, ?> copied) { super(copied); }
    public Appoint manager(boolean value) { fields.put("manager", value); return this; }
    public Appoint name(String value) { fields.put("name", value); return this; }
    public Appoint newPassword(boolean value) { fields.put("newPassword", value); return this; }
    public Appoint posts(List<String> value) { fields.put("posts", value); return this; }
  }

  public static final class ArchiveAddReader extends Body {
    public ArchiveAddReader() { super(Map.of()); }
    public ArchiveAddReader(Map<String, ?> copied) { super(copied); }
    public ArchiveAddReader member(String value) { fields.put("member", value); return this; }
  }

  public static final class ArchiveCertificateOfOriginals extends Body {
    public ArchiveCertificateOfOriginals() { super(Map.of()); }
    public ArchiveCertificateOfOriginals(Map<String, ?> copied) { super(copied); }
    public ArchiveCertificateOfOriginals authorisation(String value) { fields.put("authorisation", value); return this; }
    public ArchiveCertificateOfOriginals purpose(String value) { fields.put("purpose", value); return this; }
    public ArchiveCertificateOfOriginals use(String value) { fields.put("use", value); return this; }
  }

  public static final class ArchiveCheck extends Body {
    public ArchiveCheck() { super(Map.of()); }
    public ArchiveCheck(Map<String, ?> copied) { super(copied); }
    public ArchiveCheck check(ArchivesCheck value) { fields.put("check", value); return this; }
  }

  public static final class ArchiveLayout extends Body {
    public ArchiveLayout() { super(Map.of()); }
    public ArchiveLayout(Map<String, ?> copied) { super(copied); }
    public ArchiveLayout authorisation(String value) { fields.put("authorisation", value); return this; }
    /** One of: pdf, ofd. */
    public ArchiveLayout format(String value) { fields.put("format", value); return this; }
    public ArchiveLayout purpose(String value) { fields.put("purpose", value); return this; }
    public ArchiveLayout use(String value) { fields.put("use", value); return this; }
  }

  public static final class ArchiveOpen extends Body {
    public ArchiveOpen() { super(Map.of()); }
    public ArchiveOpen(Map<String, ?> copied) { super(copied); }
    public ArchiveOpen authorisation(String value) { fields.put("authorisation", value); return this; }
    public ArchiveOpen purpose(String value) { fields.put("purpose", value); return this; }
    public ArchiveOpen version(long value) { fields.put("version", value); return this; }
  }

  public static final class ArchivePreview extends Body {
    public ArchivePreview() { super(Map.of()); }
    public ArchivePreview(Map<String, ?> copied) { super(copied); }
    public ArchivePreview authorisation(String value) { fields.put("authorisation", value); return this; }
    public ArchivePreview purpose(String value) { fields.put("purpose", value); return this; }
    public ArchivePreview use(String value) { fields.put("use", value); return this; }
  }

  public static final class ArchiveRemoveReader extends Body {
    public ArchiveRemoveReader() { super(Map.of()); }
    public ArchiveRemoveReader(Map<String, ?> copied) { super(copied); }
    public ArchiveRemoveReader member(String value) { fields.put("member", value); return this; }
  }

  public static final class ArchiveRevoke extends Body {
    public ArchiveRevoke() { super(Map.of()); }
    public ArchiveRevoke(Map<String, ?> copied) { super(copied); }
    public ArchiveRevoke reason(String value) { fields.put("reason", value); return this; }
    public ArchiveRevoke version(long value) { fields.put("version", value); return this; }
  }

  public static final class ArchiveTrails extends Body {
    public ArchiveTrails() { super(Map.of()); }
    public ArchiveTrails(Map<String, ?> copied) { super(copied); }
    public ArchiveTrails keys(List<String> value) { fields.put("keys", value); return this; }
  }

  public static final class ArchiveTransfer extends Body {
    public ArchiveTransfer() { super(Map.of()); }
    public ArchiveTransfer(Map<String, ?> copied) { super(copied); }
    public ArchiveTransfer owner(String value) { fields.put("owner", value); return this; }
    public ArchiveTransfer reason(String value) { fields.put("reason", value); return this; }
    public ArchiveTransfer statement(String value) { fields.put("statement", value); return this; }
    public ArchiveTransfer version(long value) { fields.put("version", value); return this; }
  }

  public static final class ArchivesCheck extends Body {
    public ArchivesCheck() { super(Map.of()); }
    public ArchivesCheck(Map<String, ?> copied) { super(copied); }
    public ArchivesCheck authentic(boolean value) { fields.put("authentic", value); return this; }
    public ArchivesCheck complete(boolean value) { fields.put("complete", value); return this; }
    public ArchivesCheck problems(List<String> value) { fields.put("problems", value); return this; }
    public ArchivesCheck secure(boolean value) { fields.put("secure", value); return this; }
    /** One of: FILING, TRANSFER, PRESERVATION. */
    public ArchivesCheck stage(String value) { fields.put("stage", value); return this; }
    public ArchivesCheck timeMs(long value) { fields.put("timeMs", value); return this; }
    public ArchivesCheck usable(boolean value) { fields.put("usable", value); return this; }
    public ArchivesCheck version(long value) { fields.put("version", value); return this; }
  }

  public static final class AssignStaff extends Body {
    public AssignStaff() { super(Map.of()); }
    public AssignStaff(Map<String, ?> copied) { super(copied); }
    public AssignStaff operator(String value) { fields.put("operator", value); return this; }
    public AssignStaff staff(String value) { fields.put("staff", value); return this; }
  }

  public static final class AuthorisationAccept extends Body {
    public AuthorisationAccept() { super(Map.of()); }
    public AuthorisationAccept(Map<String, ?> copied) { super(copied); }
    public AuthorisationAccept person(String value) { fields.put("person", value); return this; }
    public AuthorisationAccept records(List<String> value) { fields.put("records", value); return this; }
    public AuthorisationAccept unit(String value) { fields.put("unit", value); return this; }
  }

  public static final class AuthorisationApprove extends Body {
    public AuthorisationApprove() { super(Map.of()); }
    public AuthorisationApprove(Map<String, ?> copied) { super(copied); }
    public AuthorisationApprove reason(String value) { fields.put("reason", value); return this; }
  }

  public static final class AuthorisationGrant extends Body {
    public AuthorisationGrant() { super(Map.of()); }
    public AuthorisationGrant(Map<String, ?> copied) { super(copied); }
    public AuthorisationGrant account(String value) { fields.put("account", value); return this; }
    public AuthorisationGrant facts(AuthorisationsFacts value) { fields.put("facts", value); return this; }
    public AuthorisationGrant tags(List<String> value) { fields.put("tags", value); return this; }
  }

  public static final class AuthorisationRefuse extends Body {
    public AuthorisationRefuse() { super(Map.of()); }
    public AuthorisationRefuse(Map<String, ?> copied) { super(copied); }
    public AuthorisationRefuse reason(String value) { fields.put("reason", value); return this; }
  }

  public static final class AuthorisationRequest extends Body {
    public AuthorisationRequest() { super(Map.of()); }
    public AuthorisationRequest(Map<String, ?> copied) { super(copied); }
    public AuthorisationRequest code(String value) { fields.put("code", value); return this; }
    public AuthorisationRequest facts(AuthorisationsFacts value) { fields.put("facts", value); return this; }
  }

  public static final class AuthorisationRevoke extends Body {
    public AuthorisationRevoke() { super(Map.of()); }
    public AuthorisationRevoke(Map<String, ?> copied) { super(copied); }
    public AuthorisationRevoke reason(String value) { fields.put("reason", value); return this; }
  }

  public static final class AuthorisationsFacts extends Body {
    public AuthorisationsFacts() { super(Map.of()); }
    public AuthorisationsFacts(Map<String, ?> copied) { super(copied); }
    public AuthorisationsFacts code(String value) { fields.put("code", value); return this; }
    public AuthorisationsFacts custodian(String value) { fields.put("custodian", value); return this; }
    public AuthorisationsFacts expiresMs(long value) { fields.put("expiresMs", value); return this; }
    public AuthorisationsFacts fromDate(long value) { fields.put("fromDate", value); return this; }
    public AuthorisationsFacts grantee(String value) { fields.put("grantee", value); return this; }
    public AuthorisationsFacts kinds(List<String> value) { fields.put("kinds", value); return this; }
    public AuthorisationsFacts levels(long value) { fields.put("levels", value); return this; }
    /** One of: COUNTER, WIDGET, QR_CODE, APP, TERMINAL. */
    public AuthorisationsFacts outlet(String value) { fields.put("outlet", value); return this; }
    public AuthorisationsFacts purpose(String value) { fields.put("purpose", value); return this; }
    public AuthorisationsFacts records(List<String> value) { fields.put("records", value); return this; }
    public AuthorisationsFacts untilDate(long value) { fields.put("untilDate", value); return this; }
    public AuthorisationsFacts uses(long value) { fields.put("uses", value); return this; }
  }

  public static final class BudgetCertificateOfOriginals extends Body {
    public BudgetCertificateOfOriginals() { super(Map.of()); }
    public BudgetCertificateOfOriginals(Map<String, ?> copied) { super(copied); }
    public BudgetCertificateOfOriginals authorisation(String value) { fields.put("authorisation", value); return this; }
    public BudgetCertificateOfOriginals purpose(String value) { fields.put("purpose", value); return this; }
    public BudgetCertificateOfOriginals use(String value) { fields.put("use", value); return this; }
  }

  public static final class BudgetOpen extends Body {
    public BudgetOpen() { super(Map.of()); }
    public BudgetOpen(Map<String, ?> copied) { super(copied); }
    public BudgetOpen authorisation(String value) { fields.put("authorisation", value); return this; }
    public BudgetOpen purpose(String value) { fields.put("purpose", value); return this; }
  }

  public static final class ChangePassword extends Body {
    public ChangePassword() { super(Map.of()); }
    public ChangePassword(Map<String, ?> copied) { super(copied); }
    public ChangePassword password(String value) { fields.put("password", value); return this; }
  }

  public static final class ChangeRules extends Body {
    public ChangeRules() { super(Map.of()); }
    public ChangeRules(Map<String, ?> copied) { super(copied); }
    public ChangeRules adopt(List<String> value) { fields.put("adopt", value); return this; }
    public ChangeRules answerUses(boolean value) { fields.put("answerUses", value); return this; }
    public ChangeRules feedback(ChangeRulesFeedback value) { fields.put("feedback", value); return this; }
    public ChangeRules flows(List<String> value) { fields.put("flows", value); return this; }
    public ChangeRules index(List<String> value) { fields.put("index", value); return this; }
    public ChangeRules linkLate(boolean value) { fields.put("linkLate", value); return this; }
    public ChangeRules partners(ChangeRulesPartners value) { fields.put("partners", value); return this; }
    public ChangeRules registrars(List<String> value) { fields.put("registrars", value); return this; }
  }

  public static final class ChangeRulesFeedback extends Body {
    public ChangeRulesFeedback() { super(Map.of()); }
    public ChangeRulesFeedback(Map<String, ?> copied) { super(copied); }
    public ChangeRulesFeedback channel(String value) { fields.put("channel", value); return this; }
    public ChangeRulesFeedback member(String value) { fields.put("member", value); return this; }
  }

  public static final class ChangeRulesPartners extends Body {
    public ChangeRulesPartners() { super(Map.of()); }
    public ChangeRulesPartners(Map<String, ?> copied) { super(copied); }
    public ChangeRulesPartners centre(ChangeRulesPartnersCentre value) { fields.put("centre", value); return this; }
    public ChangeRulesPartners finance(ChangeRulesPartnersFinance value) { fields.put("finance", value); return this; }
    public ChangeRulesPartners national(ChangeRulesPartnersNational value) { fields.put("national", value); return this; }
    public ChangeRulesPartners trading(ChangeRulesPartnersTrading value) { fields.put("trading", value); return this; }
  }

  public static final class ChangeRulesPartnersCentre extends Body {
    public ChangeRulesPartnersCentre() { super(Map.of()); }
    public ChangeRulesPartnersCentre(Map<String, ?> copied) { super(copied); }
    public ChangeRulesPartnersCentre channel(String value) { fields.put("channel", value); return this; }
    public ChangeRulesPartnersCentre member(String value) { fields.put("member", value); return this; }
  }

  public static final class ChangeRulesPartnersFinance extends Body {
    public ChangeRulesPartnersFinance() { super(Map.of()); }
    public ChangeRulesPartnersFinance(Map<String, ?> copied) { super(copied); }
    public ChangeRulesPartnersFinance channel(String value) { fields.put("channel", value); return this; }
    public ChangeRulesPartnersFinance member(String value) { fields.put("member", value); return this; }
  }

  public static final class ChangeRulesPartnersNational extends Body {
    public ChangeRulesPartnersNational() { super(Map.of()); }
    public ChangeRulesPartnersNational(Map<String, ?> copied) { super(copied); }
    public ChangeRulesPartnersNational channel(String value) { fields.put("channel", value); return this; }
    public ChangeRulesPartnersNational member(String value) { fields.put("member", value); return this; }
  }

  public static final class ChangeRulesPartnersTrading extends Body {
    public ChangeRulesPartnersTrading() { super(Map.of()); }
    public ChangeRulesPartnersTrading(Map<String, ?> copied) { super(copied); }
    public ChangeRulesPartnersTrading channel(String value) { fields.put("channel", value); return this; }
    public ChangeRulesPartnersTrading member(String value) { fields.put("member", value); return this; }
  }

  public static final class CheckPerson extends Body {
    public CheckPerson() { super(Map.of()); }
    public CheckPerson(Map<String, ?> copied) { super(copied); }
    public CheckPerson application(String value) { fields.put("application", value); return this; }
    public CheckPerson authorisation(String value) { fields.put("authorisation", value); return this; }
    public CheckPerson challenge(String value) { fields.put("challenge", value); return this; }
    public CheckPerson code(String value) { fields.put("code", value); return this; }
    public CheckPerson grantee(String value) { fields.put("grantee", value); return this; }
    /** One of: face, carrier, sms, idCard. */
    public CheckPerson means(String value) { fields.put("means", value); return this; }
    public CheckPerson name(String value) { fields.put("name", value); return this; }
    public CheckPerson person(String value) { fields.put("person", value); return this; }
    public CheckPerson phone(String value) { fields.put("phone", value); return this; }
    public CheckPerson picture(String value) { fields.put("picture", value); return this; }
    public CheckPerson purpose(String value) { fields.put("purpose", value); return this; }
  }

  public static final class ClaimAccept extends Body {
    public ClaimAccept() { super(Map.of()); }
    public ClaimAccept(Map<String, ?> copied) { super(copied); }
    public ClaimAccept reason(String value) { fields.put("reason", value); return this; }
    public ClaimAccept version(long value) { fields.put("version", value); return this; }
  }

  public static final class ClaimAddReader extends Body {
    public ClaimAddReader() { super(Map.of()); }
    public ClaimAddReader(Map<String, ?> copied) { super(copied); }
    public ClaimAddReader member(String value) { fields.put("member", value); return this; }
  }

  public static final class ClaimAnnulReview extends Body {
    public ClaimAnnulReview() { super(Map.of()); }
    public ClaimAnnulReview(Map<String, ?> copied) { super(copied); }
    public ClaimAnnulReview reason(String value) { fields.put("reason", value); return this; }
    public ClaimAnnulReview version(long value) { fields.put("version", value); return this; }
  }

  public static final class ClaimApprove extends Body {
    public ClaimApprove() { super(Map.of()); }
    public ClaimApprove(Map<String, ?> copied) { super(copied); }
    public ClaimApprove despiteDifferences(boolean value) { fields.put("despiteDifferences", value); return this; }
    public ClaimApprove institutions(List<String> value) { fields.put("institutions", value); return this; }
    public ClaimApprove reason(String value) { fields.put("reason", value); return this; }
    public ClaimApprove version(long value) { fields.put("version", value); return this; }
  }

  public static final class ClaimAssess extends Body {
    public ClaimAssess() { super(Map.of()); }
    public ClaimAssess(Map<String, ?> copied) { super(copied); }
    public ClaimAssess assessment(ClaimsAssessment value) { fields.put("assessment", value); return this; }
    public ClaimAssess calculation(ClaimsCalculation value) { fields.put("calculation", value); return this; }
    public ClaimAssess distinct(String value) { fields.put("distinct", value); return this; }
    public ClaimAssess reason(String value) { fields.put("reason", value); return this; }
    public ClaimAssess regions(List<ClaimsRegion> value) { fields.put("regions", value); return this; }
    public ClaimAssess setOffs(List<ClaimsSetOff> value) { fields.put("setOffs", value); return this; }
    public ClaimAssess sharesFen(List<Long> value) { fields.put("sharesFen", value); return this; }
    public ClaimAssess version(long value) { fields.put("version", value); return this; }
    public ClaimAssess yearly(boolean value) { fields.put("yearly", value); return this; }
  }

  public static final class ClaimCalculate extends Body {
    public ClaimCalculate() { super(Map.of()); }
    public ClaimCalculate(Map<String, ?> copied) { super(copied); }
    public ClaimCalculate admissionDate(long value) { fields.put("admissionDate", value); return this; }
    public ClaimCalculate applicant(ClaimCalculateApplicant value) { fields.put("applicant", value); return this; }
    public ClaimCalculate care(String value) { fields.put("care", value); return this; }
    public ClaimCalculate careDate(long value) { fields.put("careDate", value); return this; }
    public ClaimCalculate check(ClaimCalculateCheck value) { fields.put("check", value); return this; }
    public ClaimCalculate classBFen(long value) { fields.put("classBFen", value); return this; }
    public ClaimCalculate grade(String value) { fields.put("grade", value); return this; }
    public ClaimCalculate insurance(String value) { fields.put("insurance", value); return this; }
    public ClaimCalculate invoices(List<String> value) { fields.put("invoices", value); return this; }
    public ClaimCalculate overLimitFen(long value) { fields.put("overLimitFen", value); return this; }
    public ClaimCalculate payee(ClaimCalculatePayee value) { fields.put("payee", value); return this; }
    public ClaimCalculate policy(String value) { fields.put("policy", value); return this; }
    public ClaimCalculate region(String value) { fields.put("region", value); return this; }
    public ClaimCalculate settlements(List<String> value) { fields.put("settlements", value); return this; }
    public ClaimCalculate uncoveredFen(long value) { fields.put("uncoveredFen", value); return this; }
    public ClaimCalculate verify(ClaimCalculateVerify value) { fields.put("verify", value); return this; }
    public ClaimCalculate version(long value) { fields.put("version", value); return this; }
  }

  public static final class ClaimCalculateApplicant extends Body {
    public ClaimCalculateApplicant() { super(Map.of()); }
    public ClaimCalculateApplicant(Map<String, ?> copied) { super(copied); }
    public ClaimCalculateApplicant identityNumber(String value) { fields.put("identityNumber", value); return this; }
    public ClaimCalculateApplicant name(String value) { fields.put("name", value); return this; }
  }

  public static final class ClaimCalculateCheck extends Body {
    public ClaimCalculateCheck() { super(Map.of()); }
    public ClaimCalculateCheck(Map<String, ?> copied) { super(copied); }
    public ClaimCalculateCheck outcome(Map<String, ?> value) { fields.put("outcome", value); return this; }
    public ClaimCalculateCheck salt(String value) { fields.put("salt", value); return this; }
  }

  public static final class ClaimCalculatePayee extends Body {
    public ClaimCalculatePayee() { super(Map.of()); }
    public ClaimCalculatePayee(Map<String, ?> copied) { super(copied); }
    public ClaimCalculatePayee account(String value) { fields.put("account", value); return this; }
    public ClaimCalculatePayee bank(String value) { fields.put("bank", value); return this; }
    public ClaimCalculatePayee city(String value) { fields.put("city", value); return this; }
    public ClaimCalculatePayee name(String value) { fields.put("name", value); return this; }
  }

  public static final class ClaimCalculateVerify extends Body {
    public ClaimCalculateVerify() { super(Map.of()); }
    public ClaimCalculateVerify(Map<String, ?> copied) { super(copied); }
    public ClaimCalculateVerify challenge(String value) { fields.put("challenge", value); return this; }
    public ClaimCalculateVerify code(String value) { fields.put("code", value); return this; }
    /** One of: face, carrier, sms, idCard. */
    public ClaimCalculateVerify means(String value) { fields.put("means", value); return this; }
    public ClaimCalculateVerify phone(String value) { fields.put("phone", value); return this; }
    public ClaimCalculateVerify picture(String value) { fields.put("picture", value); return this; }
  }

  public static final class ClaimCertificateOfOriginals extends Body {
    public ClaimCertificateOfOriginals() { super(Map.of()); }
    public ClaimCertificateOfOriginals(Map<String, ?> copied) { super(copied); }
    public ClaimCertificateOfOriginals authorisation(String value) { fields.put("authorisation", value); return this; }
    public ClaimCertificateOfOriginals purpose(String value) { fields.put("purpose", value); return this; }
    public ClaimCertificateOfOriginals use(String value) { fields.put("use", value); return this; }
  }

  public static final class ClaimCheckDebt extends Body {
    public ClaimCheckDebt() { super(Map.of()); }
    public ClaimCheckDebt(Map<String, ?> copied) { super(copied); }
    /** One of: POOLED, SERIOUS, ACCOUNT, CIVIL, AID, OTHER. */
    public ClaimCheckDebt fund(String value) { fields.put("fund", value); return this; }
    public ClaimCheckDebt homeRegion(String value) { fields.put("homeRegion", value); return this; }
    public ClaimCheckDebt institution(String value) { fields.put("institution", value); return this; }
    public ClaimCheckDebt insurance(String value) { fields.put("insurance", value); return this; }
    public ClaimCheckDebt leftOut(List<ClaimsLeftOut> value) { fields.put("leftOut", value); return this; }
    public ClaimCheckDebt period(long value) { fields.put("period", value); return this; }
  }

  public static final class ClaimComplete extends Body {
    public ClaimComplete() { super(Map.of()); }
    public ClaimComplete(Map<String, ?> copied) { super(copied); }
    public ClaimComplete reason(String value) { fields.put("reason", value); return this; }
    public ClaimComplete version(long value) { fields.put("version", value); return this; }
  }

  public static final class ClaimConfirmBasis extends Body {
    public ClaimConfirmBasis() { super(Map.of()); }
    public ClaimConfirmBasis(Map<String, ?> copied) { super(copied); }
    public ClaimConfirmBasis reason(String value) { fields.put("reason", value); return this; }
    public ClaimConfirmBasis version(long value) { fields.put("version", value); return this; }
  }

  public static final class ClaimCorrect extends Body {
    public ClaimCorrect() { super(Map.of()); }
    public ClaimCorrect(Map<String, ?> copied) { super(copied); }
    public ClaimCorrect catalogues(List<String> value) { fields.put("catalogues", value); return this; }
    public ClaimCorrect differenceFen(long value) { fields.put("differenceFen", value); return this; }
    public ClaimCorrect distinct(String value) { fields.put("distinct", value); return this; }
    public ClaimCorrect invoice(String value) { fields.put("invoice", value); return this; }
    public ClaimCorrect policies(List<String> value) { fields.put("policies", value); return this; }
    public ClaimCorrect reason(String value) { fields.put("reason", value); return this; }
  }

  public static final class ClaimDecide extends Body {
    public ClaimDecide() { super(Map.of()); }
    public ClaimDecide(Map<String, ?> copied) { super(copied); }
    public ClaimDecide despiteDifferences(boolean value) { fields.put("despiteDifferences", value); return this; }
    public ClaimDecide institutions(List<String> value) { fields.put("institutions", value); return this; }
    public ClaimDecide reason(String value) { fields.put("reason", value); return this; }
    public ClaimDecide version(long value) { fields.put("version", value); return this; }
  }

  public static final class ClaimDifferences extends Body {
    public ClaimDifferences() { super(Map.of()); }
    public ClaimDifferences(Map<String, ?> copied) { super(copied); }
    public ClaimDifferences catalogues(List<String> value) { fields.put("catalogues", value); return this; }
    public ClaimDifferences policies(List<String> value) { fields.put("policies", value); return this; }
    public ClaimDifferences year(long value) { fields.put("year", value); return this; }
  }

  public static final class ClaimGrant extends Body {
    public ClaimGrant() { super(Map.of()); }
    public ClaimGrant(Map<String, ?> copied) { super(copied); }
    public ClaimGrant admissionDate(long value) { fields.put("admissionDate", value); return this; }
    public ClaimGrant aidFen(long value) { fields.put("aidFen", value); return this; }
    public ClaimGrant care(String value) { fields.put("care", value); return this; }
    public ClaimGrant careDate(long value) { fields.put("careDate", value); return this; }
    public ClaimGrant classBFen(long value) { fields.put("classBFen", value); return this; }
    public ClaimGrant distinct(String value) { fields.put("distinct", value); return this; }
    public ClaimGrant grade(String value) { fields.put("grade", value); return this; }
    public ClaimGrant grantedFen(long value) { fields.put("grantedFen", value); return this; }
    public ClaimGrant overLimitFen(long value) { fields.put("overLimitFen", value); return this; }
    public ClaimGrant policy(String value) { fields.put("policy", value); return this; }
    public ClaimGrant reason(String value) { fields.put("reason", value); return this; }
    public ClaimGrant seriousFen(long value) { fields.put("seriousFen", value); return this; }
    public ClaimGrant uncoveredFen(long value) { fields.put("uncoveredFen", value); return this; }
    public ClaimGrant version(long value) { fields.put("version", value); return this; }
  }

  public static final class ClaimMake extends Body {
    public ClaimMake() { super(Map.of()); }
    public ClaimMake(Map<String, ?> copied) { super(copied); }
    public ClaimMake admissionDate(long value) { fields.put("admissionDate", value); return this; }
    public ClaimMake aidFen(long value) { fields.put("aidFen", value); return this; }
    public ClaimMake applicant(ClaimMakeApplicant value) { fields.put("applicant", value); return this; }
    public ClaimMake care(String value) { fields.put("care", value); return this; }
    public ClaimMake careDate(long value) { fields.put("careDate", value); return this; }
    public ClaimMake check(ClaimMakeCheck value) { fields.put("check", value); return this; }
    public ClaimMake classBFen(long value) { fields.put("classBFen", value); return this; }
    public ClaimMake distinct(String value) { fields.put("distinct", value); return this; }
    public ClaimMake grade(String value) { fields.put("grade", value); return this; }
    public ClaimMake grantedFen(long value) { fields.put("grantedFen", value); return this; }
    public ClaimMake insurance(String value) { fields.put("insurance", value); return this; }
    public ClaimMake invoices(List<String> value) { fields.put("invoices", value); return this; }
    public ClaimMake overLimitFen(long value) { fields.put("overLimitFen", value); return this; }
    public ClaimMake payee(ClaimMakePayee value) { fields.put("payee", value); return this; }
    public ClaimMake policy(String value) { fields.put("policy", value); return this; }
    public ClaimMake reason(String value) { fields.put("reason", value); return this; }
    public ClaimMake region(String value) { fields.put("region", value); return this; }
    /** One of: proxy, guardian, heir, carer. */
    public ClaimMake relation(String value) { fields.put("relation", value); return this; }
    public ClaimMake seriousFen(long value) { fields.put("seriousFen", value); return this; }
    public ClaimMake settlements(List<String> value) { fields.put("settlements", value); return this; }
    public ClaimMake uncoveredFen(long value) { fields.put("uncoveredFen", value); return this; }
    public ClaimMake verify(ClaimMakeVerify value) { fields.put("verify", value); return this; }
    public ClaimMake version(long value) { fields.put("version", value); return this; }
  }

  public static final class ClaimMakeApplicant extends Body {
    public ClaimMakeApplicant() { super(Map.of()); }
    public ClaimMakeApplicant(Map<String, ?> copied) { super(copied); }
    public ClaimMakeApplicant identityNumber(String value) { fields.put("identityNumber", value); return this; }
    public ClaimMakeApplicant name(String value) { fields.put("name", value); return this; }
  }

  public static final class ClaimMakeCheck extends Body {
    public ClaimMakeCheck() { super(Map.of()); }
    public ClaimMakeCheck(Map<String, ?> copied) { super(copied); }
    public ClaimMakeCheck outcome(Map<String, ?> value) { fields.put("outcome", value); return this; }
    public ClaimMakeCheck salt(String value) { fields.put("salt", value); return this; }
  }

  public static final class ClaimMakePayee extends Body {
    public ClaimMakePayee() { super(Map.of()); }
    public ClaimMakePayee(Map<String, ?> copied) { super(copied); }
    public ClaimMakePayee account(String value) { fields.put("account", value); return this; }
    public ClaimMakePayee bank(String value) { fields.put("bank", value); return this; }
    public ClaimMakePayee city(String value) { fields.put("city", value); return this; }
    public ClaimMakePayee name(String value) { fields.put("name", value); return this; }
  }

  public static final class ClaimMakeVerify extends Body {
    public ClaimMakeVerify() { super(Map.of()); }
    public ClaimMakeVerify(Map<String, ?> copied) { super(copied); }
    public ClaimMakeVerify challenge(String value) { fields.put("challenge", value); return this; }
    public ClaimMakeVerify code(String value) { fields.put("code", value); return this; }
    /** One of: face, carrier, sms, idCard. */
    public ClaimMakeVerify means(String value) { fields.put("means", value); return this; }
    public ClaimMakeVerify phone(String value) { fields.put("phone", value); return this; }
    public ClaimMakeVerify picture(String value) { fields.put("picture", value); return this; }
  }

  public static final class ClaimNamePayee extends Body {
    public ClaimNamePayee() { super(Map.of()); }
    public ClaimNamePayee(Map<String, ?> copied) { super(copied); }
    public ClaimNamePayee account(String value) { fields.put("account", value); return this; }
    public ClaimNamePayee bank(String value) { fields.put("bank", value); return this; }
    public ClaimNamePayee city(String value) { fields.put("city", value); return this; }
    public ClaimNamePayee holder(String value) { fields.put("holder", value); return this; }
    public ClaimNamePayee person(String value) { fields.put("person", value); return this; }
    public ClaimNamePayee reason(String value) { fields.put("reason", value); return this; }
    /** One of: proxy, guardian, heir, carer. */
    public ClaimNamePayee relation(String value) { fields.put("relation", value); return this; }
    public ClaimNamePayee replace(boolean value) { fields.put("replace", value); return this; }
    public ClaimNamePayee unit(String value) { fields.put("unit", value); return this; }
    public ClaimNamePayee version(long value) { fields.put("version", value); return this; }
  }

  public static final class ClaimOpen extends Body {
    public ClaimOpen() { super(Map.of()); }
    public ClaimOpen(Map<String, ?> copied) { super(copied); }
    public ClaimOpen authorisation(String value) { fields.put("authorisation", value); return this; }
    public ClaimOpen purpose(String value) { fields.put("purpose", value); return this; }
  }

  public static final class ClaimPapers extends Body {
    public ClaimPapers() { super(Map.of()); }
    public ClaimPapers(Map<String, ?> copied) { super(copied); }
    public ClaimPapers admissionDate(long value) { fields.put("admissionDate", value); return this; }
    public ClaimPapers care(String value) { fields.put("care", value); return this; }
    public ClaimPapers careDate(long value) { fields.put("careDate", value); return this; }
    public ClaimPapers classBFen(long value) { fields.put("classBFen", value); return this; }
    public ClaimPapers grade(String value) { fields.put("grade", value); return this; }
    public ClaimPapers overLimitFen(long value) { fields.put("overLimitFen", value); return this; }
    public ClaimPapers policy(String value) { fields.put("policy", value); return this; }
    public ClaimPapers uncoveredFen(long value) { fields.put("uncoveredFen", value); return this; }
  }

  public static final class ClaimPass extends Body {
    public ClaimPass() { super(Map.of()); }
    public ClaimPass(Map<String, ?> copied) { super(copied); }
    public ClaimPass account(String value) { fields.put("account", value); return this; }
    public ClaimPass holder(String value) { fields.put("holder", value); return this; }
    public ClaimPass reason(String value) { fields.put("reason", value); return this; }
    /** One of: proxy, guardian, heir, carer. */
    public ClaimPass relation(String value) { fields.put("relation", value); return this; }
    public ClaimPass version(long value) { fields.put("version", value); return this; }
  }

  public static final class ClaimPayer extends Body {
    public ClaimPayer() { super(Map.of()); }
    public ClaimPayer(Map<String, ?> copied) { super(copied); }
    public ClaimPayer identityNumber(String value) { fields.put("identityNumber", value); return this; }
    public ClaimPayer invoices(List<String> value) { fields.put("invoices", value); return this; }
  }

  public static final class ClaimRefuse extends Body {
    public ClaimRefuse() { super(Map.of()); }
    public ClaimRefuse(Map<String, ?> copied) { super(copied); }
    public ClaimRefuse reason(String value) { fields.put("reason", value); return this; }
    public ClaimRefuse version(long value) { fields.put("version", value); return this; }
  }

  public static final class ClaimRemoveReader extends Body {
    public ClaimRemoveReader() { super(Map.of()); }
    public ClaimRemoveReader(Map<String, ?> copied) { super(copied); }
    public ClaimRemoveReader member(String value) { fields.put("member", value); return this; }
  }

  public static final class ClaimReturn extends Body {
    public ClaimReturn() { super(Map.of()); }
    public ClaimReturn(Map<String, ?> copied) { super(copied); }
    public ClaimReturn reason(String value) { fields.put("reason", value); return this; }
    public ClaimReturn version(long value) { fields.put("version", value); return this; }
  }

  public static final class ClaimReview extends Body {
    public ClaimReview() { super(Map.of()); }
    public ClaimReview(Map<String, ?> copied) { super(copied); }
    public ClaimReview reason(String value) { fields.put("reason", value); return this; }
    public ClaimReview version(long value) { fields.put("version", value); return this; }
  }

  public static final class ClaimTrails extends Body {
    public ClaimTrails() { super(Map.of()); }
    public ClaimTrails(Map<String, ?> copied) { super(copied); }
    public ClaimTrails keys(List<String> value) { fields.put("keys", value); return this; }
  }

  public static final class ClaimWithdraw extends Body {
    public ClaimWithdraw() { super(Map.of()); }
    public ClaimWithdraw(Map<String, ?> copied) { super(copied); }
    public ClaimWithdraw reason(String value) { fields.put("reason", value); return this; }
    public ClaimWithdraw version(long value) { fields.put("version", value); return this; }
  }

  public static final class ClaimWriteOff extends Body {
    public ClaimWriteOff() { super(Map.of()); }
    public ClaimWriteOff(Map<String, ?> copied) { super(copied); }
    public ClaimWriteOff amountFen(long value) { fields.put("amountFen", value); return this; }
    public ClaimWriteOff reason(String value) { fields.put("reason", value); return this; }
  }

  public static final class ClaimsAmounts extends Body {
    public ClaimsAmounts() { super(Map.of()); }
    public ClaimsAmounts(Map<String, ?> copied) { super(copied); }
    public ClaimsAmounts aidFen(long value) { fields.put("aidFen", value); return this; }
    public ClaimsAmounts pooledFen(long value) { fields.put("pooledFen", value); return this; }
    public ClaimsAmounts seriousFen(long value) { fields.put("seriousFen", value); return this; }
  }

  public static final class ClaimsAssessment extends Body {
    public ClaimsAssessment() { super(Map.of()); }
    public ClaimsAssessment(Map<String, ?> copied) { super(copied); }
    public ClaimsAssessment catalogue(String value) { fields.put("catalogue", value); return this; }
    public ClaimsAssessment classBFen(long value) { fields.put("classBFen", value); return this; }
    public ClaimsAssessment eligibleFen(long value) { fields.put("eligibleFen", value); return this; }
    public ClaimsAssessment grantedFen(long value) { fields.put("grantedFen", value); return this; }
    public ClaimsAssessment items(List<StatementsLine> value) { fields.put("items", value); return this; }
    public ClaimsAssessment overLimitFen(long value) { fields.put("overLimitFen", value); return this; }
    public ClaimsAssessment uncoveredFen(long value) { fields.put("uncoveredFen", value); return this; }
    public ClaimsAssessment version(long value) { fields.put("version", value); return this; }
  }

  public static final class ClaimsBill extends Body {
    public ClaimsBill() { super(Map.of()); }
    public ClaimsBill(Map<String, ?> copied) { super(copied); }
    public ClaimsBill admissionDate(long value) { fields.put("admissionDate", value); return this; }
    /** One of: UNSTATED, OUTPATIENT, INPATIENT, CHRONIC, PHARMACY, MATERNITY. */
    public ClaimsBill care(String value) { fields.put("care", value); return this; }
    public ClaimsBill careDate(long value) { fields.put("careDate", value); return this; }
    public ClaimsBill classBFen(long value) { fields.put("classBFen", value); return this; }
    public ClaimsBill deductedFen(List<Long> value) { fields.put("deductedFen", value); return this; }
    public ClaimsBill dueFen(List<Long> value) { fields.put("dueFen", value); return this; }
    public ClaimsBill eligibleFen(long value) { fields.put("eligibleFen", value); return this; }
    public ClaimsBill granted(ClaimsAmounts value) { fields.put("granted", value); return this; }
    public ClaimsBill invoice(String value) { fields.put("invoice", value); return this; }
    public ClaimsBill limited(boolean value) { fields.put("limited", value); return this; }
    public ClaimsBill otherFundsFen(long value) { fields.put("otherFundsFen", value); return this; }
    public ClaimsBill policy(long value) { fields.put("policy", value); return this; }
    public ClaimsBill region(String value) { fields.put("region", value); return this; }
    public ClaimsBill replaces(String value) { fields.put("replaces", value); return this; }
    public ClaimsBill rows(List<Long> value) { fields.put("rows", value); return this; }
    public ClaimsBill settlement(String value) { fields.put("settlement", value); return this; }
    /** One of: ISSUE, DISCHARGE, VISIT, SETTLEMENT, HANDLER. */
    public ClaimsBill source(String value) { fields.put("source", value); return this; }
    public ClaimsBill stated(ClaimsAmounts value) { fields.put("stated", value); return this; }
    public ClaimsBill visit(String value) { fields.put("visit", value); return this; }
  }

  public static final class ClaimsCalculation extends Body {
    public ClaimsCalculation() { super(Map.of()); }
    public ClaimsCalculation(Map<String, ?> copied) { super(copied); }
    public ClaimsCalculation bills(List<ClaimsBill> value) { fields.put("bills", value); return this; }
    /** One of: UNSTATED, OUTPATIENT, INPATIENT, CHRONIC, PHARMACY, MATERNITY. */
    public ClaimsCalculation care(String value) { fields.put("care", value); return this; }
    public ClaimsCalculation catalogues(List<String> value) { fields.put("catalogues", value); return this; }
    public ClaimsCalculation codes(List<String> value) { fields.put("codes", value); return this; }
    public ClaimsCalculation grade(String value) { fields.put("grade", value); return this; }
    public ClaimsCalculation insurance(String value) { fields.put("insurance", value); return this; }
    public ClaimsCalculation policies(List<ClaimsCalculationPolicy> value) { fields.put("policies", value); return this; }
    public ClaimsCalculation tags(List<String> value) { fields.put("tags", value); return this; }
    public ClaimsCalculation typed(boolean value) { fields.put("typed", value); return this; }
    public ClaimsCalculation yearFen(long value) { fields.put("yearFen", value); return this; }
  }

  public static final class ClaimsCalculationPolicy extends Body {
    public ClaimsCalculationPolicy() { super(Map.of()); }
    public ClaimsCalculationPolicy(Map<String, ?> copied) { super(copied); }
    public ClaimsCalculationPolicy name(String value) { fields.put("name", value); return this; }
    public ClaimsCalculationPolicy version(long value) { fields.put("version", value); return this; }
  }

  public static final class ClaimsLeftOut extends Body {
    public ClaimsLeftOut() { super(Map.of()); }
    public ClaimsLeftOut(Map<String, ?> copied) { super(copied); }
    public ClaimsLeftOut fen(long value) { fields.put("fen", value); return this; }
    public ClaimsLeftOut period(long value) { fields.put("period", value); return this; }
    public ClaimsLeftOut settlement(String value) { fields.put("settlement", value); return this; }
  }

  public static final class ClaimsRegion extends Body {
    public ClaimsRegion() { super(Map.of()); }
    public ClaimsRegion(Map<String, ?> copied) { super(copied); }
    public ClaimsRegion code(String value) { fields.put("code", value); return this; }
    public ClaimsRegion fen(long value) { fields.put("fen", value); return this; }
    public ClaimsRegion period(long value) { fields.put("period", value); return this; }
  }

  public static final class ClaimsSetOff extends Body {
    public ClaimsSetOff() { super(Map.of()); }
    public ClaimsSetOff(Map<String, ?> copied) { super(copied); }
    public ClaimsSetOff claim(String value) { fields.put("claim", value); return this; }
    public ClaimsSetOff fen(long value) { fields.put("fen", value); return this; }
    public ClaimsSetOff period(long value) { fields.put("period", value); return this; }
  }

  public static final class ConfirmAppointment extends Body {
    public ConfirmAppointment() { super(Map.of()); }
    public ConfirmAppointment(Map<String, ?> copied) { super(copied); }
    public ConfirmAppointment drop(boolean value) { fields.put("drop", value); return this; }
    public ConfirmAppointment id(String value) { fields.put("id", value); return this; }
  }

  public static final class ConfirmStaff extends Body {
    public ConfirmStaff() { super(Map.of()); }
    public ConfirmStaff(Map<String, ?> copied) { super(copied); }
    public ConfirmStaff id(String value) { fields.put("id", value); return this; }
  }

  public static final class DrawCode extends Body {
    public DrawCode() { super(Map.of()); }
    public DrawCode(Map<String, ?> copied) { super(copied); }
    public DrawCode text(String value) { fields.put("text", value); return this; }
  }

  public static final class FileScans extends Body {
    public FileScans() { super(Map.of()); }
    public FileScans(Map<String, ?> copied) { super(copied); }
    public FileScans about(String value) { fields.put("about", value); return this; }
    public FileScans channel(String value) { fields.put("channel", value); return this; }
    public FileScans code(String value) { fields.put("code", value); return this; }
    public FileScans date(long value) { fields.put("date", value); return this; }
    public FileScans files(List<String> value) { fields.put("files", value); return this; }
    public FileScans institution(String value) { fields.put("institution", value); return this; }
    public FileScans keptElsewhere(boolean value) { fields.put("keptElsewhere", value); return this; }
    public FileScans names(List<String> value) { fields.put("names", value); return this; }
    public FileScans person(String value) { fields.put("person", value); return this; }
    public FileScans place(String value) { fields.put("place", value); return this; }
    public FileScans record(String value) { fields.put("record", value); return this; }
    public FileScans reference(String value) { fields.put("reference", value); return this; }
    public FileScans remark(String value) { fields.put("remark", value); return this; }
    public FileScans title(String value) { fields.put("title", value); return this; }
    public FileScans version(long value) { fields.put("version", value); return this; }
    public FileScans years(long value) { fields.put("years", value); return this; }
  }

  public static final class FindPerson extends Body {
    public FindPerson() { super(Map.of()); }
    public FindPerson(Map<String, ?> copied) { super(copied); }
    public FindPerson account(String value) { fields.put("account", value); return this; }
    public FindPerson person(String value) { fields.put("person", value); return this; }
    public FindPerson unit(String value) { fields.put("unit", value); return this; }
  }

  public static final class FundAccept extends Body {
    public FundAccept() { super(Map.of()); }
    public FundAccept(Map<String, ?> copied) { super(copied); }
    public FundAccept reason(String value) { fields.put("reason", value); return this; }
    public FundAccept version(long value) { fields.put("version", value); return this; }
  }

  public static final class FundAdd extends Body {
    public FundAdd() { super(Map.of()); }
    public FundAdd(Map<String, ?> copied) { super(copied); }
    public FundAdd payments(List<FundsAddEntry> value) { fields.put("payments", value); return this; }
  }

  public static final class FundAddReader extends Body {
    public FundAddReader() { super(Map.of()); }
    public FundAddReader(Map<String, ?> copied) { super(copied); }
    public FundAddReader member(String value) { fields.put("member", value); return this; }
  }

  public static final class FundApprove extends Body {
    public FundApprove() { super(Map.of()); }
    public FundApprove(Map<String, ?> copied) { super(copied); }
    public FundApprove despiteSilence(boolean value) { fields.put("despiteSilence", value); return this; }
    public FundApprove reason(String value) { fields.put("reason", value); return this; }
    public FundApprove version(long value) { fields.put("version", value); return this; }
  }

  public static final class FundCertificateOfOriginals extends Body {
    public FundCertificateOfOriginals() { super(Map.of()); }
    public FundCertificateOfOriginals(Map<String, ?> copied) { super(copied); }
    public FundCertificateOfOriginals authorisation(String value) { fields.put("authorisation", value); return this; }
    public FundCertificateOfOriginals purpose(String value) { fields.put("purpose", value); return this; }
    public FundCertificateOfOriginals use(String value) { fields.put("use", value); return this; }
  }

  public static final class FundCorrect extends Body {
    public FundCorrect() { super(Map.of()); }
    public FundCorrect(Map<String, ?> copied) { super(copied); }
    public FundCorrect reason(String value) { fields.put("reason", value); return this; }
    public FundCorrect result(FundsResult value) { fields.put("result", value); return this; }
  }

  public static final class FundForward extends Body {
    public FundForward() { super(Map.of()); }
    public FundForward(Map<String, ?> copied) { super(copied); }
    public FundForward channel(String value) { fields.put("channel", value); return this; }
    public FundForward recipient(String value) { fields.put("recipient", value); return this; }
  }

  public static final class FundOpen extends Body {
    public FundOpen() { super(Map.of()); }
    public FundOpen(Map<String, ?> copied) { super(copied); }
    public FundOpen authorisation(String value) { fields.put("authorisation", value); return this; }
    public FundOpen purpose(String value) { fields.put("purpose", value); return this; }
  }

  public static final class FundOrder extends Body {
    public FundOrder() { super(Map.of()); }
    public FundOrder(Map<String, ?> copied) { super(copied); }
    public FundOrder despiteSilence(boolean value) { fields.put("despiteSilence", value); return this; }
    public FundOrder despiteSuspensions(boolean value) { fields.put("despiteSuspensions", value); return this; }
    public FundOrder reason(String value) { fields.put("reason", value); return this; }
    public FundOrder version(long value) { fields.put("version", value); return this; }
  }

  public static final class FundOrderFile extends Body {
    public FundOrderFile() { super(Map.of()); }
    public FundOrderFile(Map<String, ?> copied) { super(copied); }
    public FundOrderFile account(String value) { fields.put("account", value); return this; }
    public FundOrderFile despiteSilence(boolean value) { fields.put("despiteSilence", value); return this; }
    public FundOrderFile despiteSuspensions(boolean value) { fields.put("despiteSuspensions", value); return this; }
    /** One of: icbc, cmb, text. */
    public FundOrderFile format(String value) { fields.put("format", value); return this; }
    public FundOrderFile profile(Map<String, ?> value) { fields.put("profile", value); return this; }
    public FundOrderFile reason(String value) { fields.put("reason", value); return this; }
    public FundOrderFile version(long value) { fields.put("version", value); return this; }
  }

  public static final class FundOverride extends Body {
    public FundOverride() { super(Map.of()); }
    public FundOverride(Map<String, ?> copied) { super(copied); }
    public FundOverride payments(List<String> value) { fields.put("payments", value); return this; }
    public FundOverride reason(String value) { fields.put("reason", value); return this; }
  }

  public static final class FundPick extends Body {
    public FundPick() { super(Map.of()); }
    public FundPick(Map<String, ?> copied) { super(copied); }
    public FundPick account(String value) { fields.put("account", value); return this; }
    public FundPick bank(String value) { fields.put("bank", value); return this; }
    public FundPick banks(List<FundPickBanks> value) { fields.put("banks", value); return this; }
    public FundPick claims(List<String> value) { fields.put("claims", value); return this; }
    public FundPick date(long value) { fields.put("date", value); return this; }
    public FundPick summary(String value) { fields.put("summary", value); return this; }
  }

  public static final class FundPickBanks extends Body {
    public FundPickBanks() { super(Map.of()); }
    public FundPickBanks(Map<String, ?> copied) { super(copied); }
    public FundPickBanks bank(String value) { fields.put("bank", value); return this; }
    public FundPickBanks city(String value) { fields.put("city", value); return this; }
    public FundPickBanks claim(String value) { fields.put("claim", value); return this; }
  }

  public static final class FundReceive extends Body {
    public FundReceive() { super(Map.of()); }
    public FundReceive(Map<String, ?> copied) { super(copied); }
    public FundReceive file(String value) { fields.put("file", value); return this; }
    public FundReceive reason(String value) { fields.put("reason", value); return this; }
  }

  public static final class FundRecheck extends Body {
    public FundRecheck() { super(Map.of()); }
    public FundRecheck(Map<String, ?> copied) { super(copied); }
    public FundRecheck reason(String value) { fields.put("reason", value); return this; }
    public FundRecheck version(long value) { fields.put("version", value); return this; }
  }

  public static final class FundReconcile extends Body {
    public FundReconcile() { super(Map.of()); }
    public FundReconcile(Map<String, ?> copied) { super(copied); }
    public FundReconcile paid(FundsTally value) { fields.put("paid", value); return this; }
    public FundReconcile reason(String value) { fields.put("reason", value); return this; }
    public FundReconcile unpaid(FundsTally value) { fields.put("unpaid", value); return this; }
    public FundReconcile version(long value) { fields.put("version", value); return this; }
  }

  public static final class FundRelease extends Body {
    public FundRelease() { super(Map.of()); }
    public FundRelease(Map<String, ?> copied) { super(copied); }
    public FundRelease payments(List<String> value) { fields.put("payments", value); return this; }
    public FundRelease reason(String value) { fields.put("reason", value); return this; }
  }

  public static final class FundRemoveReader extends Body {
    public FundRemoveReader() { super(Map.of()); }
    public FundRemoveReader(Map<String, ?> copied) { super(copied); }
    public FundRemoveReader member(String value) { fields.put("member", value); return this; }
  }

  public static final class FundReport extends Body {
    public FundReport() { super(Map.of()); }
    public FundReport(Map<String, ?> copied) { super(copied); }
    public FundReport results(List<FundsResult> value) { fields.put("results", value); return this; }
  }

  public static final class FundReturn extends Body {
    public FundReturn() { super(Map.of()); }
    public FundReturn(Map<String, ?> copied) { super(copied); }
    public FundReturn reason(String value) { fields.put("reason", value); return this; }
    public FundReturn version(long value) { fields.put("version", value); return this; }
  }

  public static final class FundReview extends Body {
    public FundReview() { super(Map.of()); }
    public FundReview(Map<String, ?> copied) { super(copied); }
    public FundReview reason(String value) { fields.put("reason", value); return this; }
    public FundReview version(long value) { fields.put("version", value); return this; }
  }

  public static final class FundRevoke extends Body {
    public FundRevoke() { super(Map.of()); }
    public FundRevoke(Map<String, ?> copied) { super(copied); }
    public FundRevoke reason(String value) { fields.put("reason", value); return this; }
    public FundRevoke version(long value) { fields.put("version", value); return this; }
  }

  public static final class FundSetTerms extends Body {
    public FundSetTerms() { super(Map.of()); }
    public FundSetTerms(Map<String, ?> copied) { super(copied); }
    public FundSetTerms account(String value) { fields.put("account", value); return this; }
  }

  public static final class FundStop extends Body {
    public FundStop() { super(Map.of()); }
    public FundStop(Map<String, ?> copied) { super(copied); }
    public FundStop payments(List<String> value) { fields.put("payments", value); return this; }
    public FundStop reason(String value) { fields.put("reason", value); return this; }
  }

  public static final class FundTrails extends Body {
    public FundTrails() { super(Map.of()); }
    public FundTrails(Map<String, ?> copied) { super(copied); }
    public FundTrails keys(List<String> value) { fields.put("keys", value); return this; }
  }

  public static final class FundsAddEntry extends Body {
    public FundsAddEntry() { super(Map.of()); }
    public FundsAddEntry(Map<String, ?> copied) { super(copied); }
    public FundsAddEntry amountFen(long value) { fields.put("amountFen", value); return this; }
    public FundsAddEntry claims(List<String> value) { fields.put("claims", value); return this; }
    public FundsAddEntry name(String value) { fields.put("name", value); return this; }
    public FundsAddEntry replaces(String value) { fields.put("replaces", value); return this; }
  }

  public static final class FundsResult extends Body {
    public FundsResult() { super(Map.of()); }
    public FundsResult(Map<String, ?> copied) { super(copied); }
    public FundsResult amountFen(long value) { fields.put("amountFen", value); return this; }
    public FundsResult code(String value) { fields.put("code", value); return this; }
    public FundsResult entry(String value) { fields.put("entry", value); return this; }
    public FundsResult payment(String value) { fields.put("payment", value); return this; }
    /** One of: WAITING, PAID, FAILED, BOUNCED, STOPPED, ANNULLED. */
    public FundsResult status(String value) { fields.put("status", value); return this; }
    public FundsResult timeMs(long value) { fields.put("timeMs", value); return this; }
  }

  public static final class FundsTally extends Body {
    public FundsTally() { super(Map.of()); }
    public FundsTally(Map<String, ?> copied) { super(copied); }
    public FundsTally count(long value) { fields.put("count", value); return this; }
    public FundsTally fen(long value) { fields.put("fen", value); return this; }
  }

  public static final class InvoiceAddReader extends Body {
    public InvoiceAddReader() { super(Map.of()); }
    public InvoiceAddReader(Map<String, ?> copied) { super(copied); }
    public InvoiceAddReader channel(String value) { fields.put("channel", value); return this; }
    public InvoiceAddReader member(String value) { fields.put("member", value); return this; }
    public InvoiceAddReader recipient(String value) { fields.put("recipient", value); return this; }
  }

  public static final class InvoiceCertificateOfOriginals extends Body {
    public InvoiceCertificateOfOriginals() { super(Map.of()); }
    public InvoiceCertificateOfOriginals(Map<String, ?> copied) { super(copied); }
    public InvoiceCertificateOfOriginals authorisation(String value) { fields.put("authorisation", value); return this; }
    public InvoiceCertificateOfOriginals purpose(String value) { fields.put("purpose", value); return this; }
    public InvoiceCertificateOfOriginals use(String value) { fields.put("use", value); return this; }
  }

  public static final class InvoiceConfirmPayer extends Body {
    public InvoiceConfirmPayer() { super(Map.of()); }
    public InvoiceConfirmPayer(Map<String, ?> copied) { super(copied); }
    public InvoiceConfirmPayer person(String value) { fields.put("person", value); return this; }
  }

  public static final class InvoiceExchangePaper extends Body {
    public InvoiceExchangePaper() { super(Map.of()); }
    public InvoiceExchangePaper(Map<String, ?> copied) { super(copied); }
    public InvoiceExchangePaper paperCode(String value) { fields.put("paperCode", value); return this; }
    public InvoiceExchangePaper paperNumber(String value) { fields.put("paperNumber", value); return this; }
  }

  public static final class InvoiceLayout extends Body {
    public InvoiceLayout() { super(Map.of()); }
    public InvoiceLayout(Map<String, ?> copied) { super(copied); }
    public InvoiceLayout authorisation(String value) { fields.put("authorisation", value); return this; }
    /** One of: pdf, ofd. */
    public InvoiceLayout format(String value) { fields.put("format", value); return this; }
    public InvoiceLayout purpose(String value) { fields.put("purpose", value); return this; }
    public InvoiceLayout use(String value) { fields.put("use", value); return this; }
  }

  public static final class InvoiceLock extends Body {
    public InvoiceLock() { super(Map.of()); }
    public InvoiceLock(Map<String, ?> copied) { super(copied); }
    public InvoiceLock channel(String value) { fields.put("channel", value); return this; }
    public InvoiceLock expiresMs(long value) { fields.put("expiresMs", value); return this; }
    public InvoiceLock purpose(String value) { fields.put("purpose", value); return this; }
    public InvoiceLock recipient(String value) { fields.put("recipient", value); return this; }
  }

  public static final class InvoiceOpen extends Body {
    public InvoiceOpen() { super(Map.of()); }
    public InvoiceOpen(Map<String, ?> copied) { super(copied); }
    public InvoiceOpen authorisation(String value) { fields.put("authorisation", value); return this; }
    public InvoiceOpen purpose(String value) { fields.put("purpose", value); return this; }
  }

  public static final class InvoicePost extends Body {
    public InvoicePost() { super(Map.of()); }
    public InvoicePost(Map<String, ?> copied) { super(copied); }
    public InvoicePost amountFen(long value) { fields.put("amountFen", value); return this; }
    public InvoicePost channel(String value) { fields.put("channel", value); return this; }
    public InvoicePost postingId(String value) { fields.put("postingId", value); return this; }
    public InvoicePost recipient(String value) { fields.put("recipient", value); return this; }
  }

  public static final class InvoicePreview extends Body {
    public InvoicePreview() { super(Map.of()); }
    public InvoicePreview(Map<String, ?> copied) { super(copied); }
    public InvoicePreview authorisation(String value) { fields.put("authorisation", value); return this; }
    public InvoicePreview purpose(String value) { fields.put("purpose", value); return this; }
    public InvoicePreview use(String value) { fields.put("use", value); return this; }
  }

  public static final class InvoiceRemoveReader extends Body {
    public InvoiceRemoveReader() { super(Map.of()); }
    public InvoiceRemoveReader(Map<String, ?> copied) { super(copied); }
    public InvoiceRemoveReader channel(String value) { fields.put("channel", value); return this; }
    public InvoiceRemoveReader member(String value) { fields.put("member", value); return this; }
    public InvoiceRemoveReader recipient(String value) { fields.put("recipient", value); return this; }
  }

  public static final class InvoiceReportPayment extends Body {
    public InvoiceReportPayment() { super(Map.of()); }
    public InvoiceReportPayment(Map<String, ?> copied) { super(copied); }
    public InvoiceReportPayment payment(InvoicesPayment value) { fields.put("payment", value); return this; }
    public InvoiceReportPayment postingId(String value) { fields.put("postingId", value); return this; }
  }

  public static final class InvoiceTrails extends Body {
    public InvoiceTrails() { super(Map.of()); }
    public InvoiceTrails(Map<String, ?> copied) { super(copied); }
    public InvoiceTrails keys(List<String> value) { fields.put("keys", value); return this; }
  }

  public static final class InvoiceUnlock extends Body {
    public InvoiceUnlock() { super(Map.of()); }
    public InvoiceUnlock(Map<String, ?> copied) { super(copied); }
    public InvoiceUnlock channel(String value) { fields.put("channel", value); return this; }
    public InvoiceUnlock recipient(String value) { fields.put("recipient", value); return this; }
  }

  public static final class InvoiceUnpost extends Body {
    public InvoiceUnpost() { super(Map.of()); }
    public InvoiceUnpost(Map<String, ?> copied) { super(copied); }
    public InvoiceUnpost channel(String value) { fields.put("channel", value); return this; }
    public InvoiceUnpost postingId(String value) { fields.put("postingId", value); return this; }
    public InvoiceUnpost recipient(String value) { fields.put("recipient", value); return this; }
  }

  public static final class InvoicesPayment extends Body {
    public InvoicesPayment() { super(Map.of()); }
    public InvoicesPayment(Map<String, ?> copied) { super(copied); }
    public InvoicesPayment amountFen(long value) { fields.put("amountFen", value); return this; }
    public InvoicesPayment timeMs(long value) { fields.put("timeMs", value); return this; }
    public InvoicesPayment transaction(String value) { fields.put("transaction", value); return this; }
  }

  public static final class IssueCode extends Body {
    public IssueCode() { super(Map.of()); }
    public IssueCode(Map<String, ?> copied) { super(copied); }
    public IssueCode person(String value) { fields.put("person", value); return this; }
    public IssueCode unit(String value) { fields.put("unit", value); return this; }
  }

  public static final class KeepImportList extends Body {
    public KeepImportList() { super(Map.of()); }
    public KeepImportList(Map<String, ?> copied) { super(copied); }
    public KeepImportList rows(List<Map<String, ?>> value) { fields.put("rows", value); return this; }
    public KeepImportList summary(Map<String, ?> value) { fields.put("summary", value); return this; }
  }

  public static final class LogIn extends Body {
    public LogIn() { super(Map.of()); }
    public LogIn(Map<String, ?> copied) { super(copied); }
    public LogIn operator(String value) { fields.put("operator", value); return this; }
    public LogIn password(String value) { fields.put("password", value); return this; }
  }

  public static final class MonthApprove extends Body {
    public MonthApprove() { super(Map.of()); }
    public MonthApprove(Map<String, ?> copied) { super(copied); }
    public MonthApprove despiteDifferences(boolean value) { fields.put("despiteDifferences", value); return this; }
    public MonthApprove fund(String value) { fields.put("fund", value); return this; }
    public MonthApprove institutions(List<String> value) { fields.put("institutions", value); return this; }
    public MonthApprove insurance(String value) { fields.put("insurance", value); return this; }
    public MonthApprove reason(String value) { fields.put("reason", value); return this; }
    public MonthApprove totalFen(long value) { fields.put("totalFen", value); return this; }
  }

  public static final class MonthClaim extends Body {
    public MonthClaim() { super(Map.of()); }
    public MonthClaim(Map<String, ?> copied) { super(copied); }
    public MonthClaim distinct(List<MonthClaimDistinct> value) { fields.put("distinct", value); return this; }
    public MonthClaim dueDate(long value) { fields.put("dueDate", value); return this; }
    public MonthClaim fund(String value) { fields.put("fund", value); return this; }
    public MonthClaim institutions(List<String> value) { fields.put("institutions", value); return this; }
    public MonthClaim insurance(String value) { fields.put("insurance", value); return this; }
    public MonthClaim place(String value) { fields.put("place", value); return this; }
    public MonthClaim reason(String value) { fields.put("reason", value); return this; }
  }

  public static final class MonthClaimDistinct extends Body {
    public MonthClaimDistinct() { super(Map.of()); }
    public MonthClaimDistinct(Map<String, ?> copied) { super(copied); }
    public MonthClaimDistinct reason(String value) { fields.put("reason", value); return this; }
    public MonthClaimDistinct settlement(String value) { fields.put("settlement", value); return this; }
  }

  public static final class MonthClear extends Body {
    public MonthClear() { super(Map.of()); }
    public MonthClear(Map<String, ?> copied) { super(copied); }
    public MonthClear distinct(List<MonthClearDistinct> value) { fields.put("distinct", value); return this; }
    public MonthClear fund(String value) { fields.put("fund", value); return this; }
    public MonthClear institutions(List<String> value) { fields.put("institutions", value); return this; }
    public MonthClear insurance(String value) { fields.put("insurance", value); return this; }
    public MonthClear place(String value) { fields.put("place", value); return this; }
    public MonthClear reason(String value) { fields.put("reason", value); return this; }
  }

  public static final class MonthClearDistinct extends Body {
    public MonthClearDistinct() { super(Map.of()); }
    public MonthClearDistinct(Map<String, ?> copied) { super(copied); }
    public MonthClearDistinct reason(String value) { fields.put("reason", value); return this; }
    public MonthClearDistinct settlement(String value) { fields.put("settlement", value); return this; }
  }

  public static final class MonthPay extends Body {
    public MonthPay() { super(Map.of()); }
    public MonthPay(Map<String, ?> copied) { super(copied); }
    public MonthPay account(String value) { fields.put("account", value); return this; }
    public MonthPay bank(String value) { fields.put("bank", value); return this; }
    public MonthPay batch(String value) { fields.put("batch", value); return this; }
    public MonthPay date(long value) { fields.put("date", value); return this; }
    public MonthPay fund(String value) { fields.put("fund", value); return this; }
    public MonthPay institutions(List<String> value) { fields.put("institutions", value); return this; }
    public MonthPay insurance(String value) { fields.put("insurance", value); return this; }
    public MonthPay reason(String value) { fields.put("reason", value); return this; }
    public MonthPay summary(String value) { fields.put("summary", value); return this; }
    public MonthPay totalFen(long value) { fields.put("totalFen", value); return this; }
  }

  public static final class MonthRefuse extends Body {
    public MonthRefuse() { super(Map.of()); }
    public MonthRefuse(Map<String, ?> copied) { super(copied); }
    public MonthRefuse fund(String value) { fields.put("fund", value); return this; }
    public MonthRefuse institutions(List<String> value) { fields.put("institutions", value); return this; }
    public MonthRefuse insurance(String value) { fields.put("insurance", value); return this; }
    public MonthRefuse reason(String value) { fields.put("reason", value); return this; }
    public MonthRefuse totalFen(long value) { fields.put("totalFen", value); return this; }
  }

  public static final class MonthReport extends Body {
    public MonthReport() { super(Map.of()); }
    public MonthReport(Map<String, ?> copied) { super(copied); }
    public MonthReport dueDate(long value) { fields.put("dueDate", value); return this; }
    public MonthReport insurance(String value) { fields.put("insurance", value); return this; }
    public MonthReport recipient(String value) { fields.put("recipient", value); return this; }
    public MonthReport region(String value) { fields.put("region", value); return this; }
  }

  public static final class MonthReturn extends Body {
    public MonthReturn() { super(Map.of()); }
    public MonthReturn(Map<String, ?> copied) { super(copied); }
    public MonthReturn fund(String value) { fields.put("fund", value); return this; }
    public MonthReturn institutions(List<String> value) { fields.put("institutions", value); return this; }
    public MonthReturn insurance(String value) { fields.put("insurance", value); return this; }
    public MonthReturn reason(String value) { fields.put("reason", value); return this; }
    public MonthReturn totalFen(long value) { fields.put("totalFen", value); return this; }
  }

  public static final class MonthReview extends Body {
    public MonthReview() { super(Map.of()); }
    public MonthReview(Map<String, ?> copied) { super(copied); }
    public MonthReview fund(String value) { fields.put("fund", value); return this; }
    public MonthReview institutions(List<String> value) { fields.put("institutions", value); return this; }
    public MonthReview insurance(String value) { fields.put("insurance", value); return this; }
    public MonthReview reason(String value) { fields.put("reason", value); return this; }
    public MonthReview totalFen(long value) { fields.put("totalFen", value); return this; }
  }

  public static final class MonthStays extends Body {
    public MonthStays() { super(Map.of()); }
    public MonthStays(Map<String, ?> copied) { super(copied); }
    public MonthStays fund(String value) { fields.put("fund", value); return this; }
    public MonthStays institutions(List<String> value) { fields.put("institutions", value); return this; }
    public MonthStays insurance(String value) { fields.put("insurance", value); return this; }
    public MonthStays reason(String value) { fields.put("reason", value); return this; }
  }

  public static final class OpenAccount extends Body {
    public OpenAccount() { super(Map.of()); }
    public OpenAccount(Map<String, ?> copied) { super(copied); }
    public OpenAccount insurance(String value) { fields.put("insurance", value); return this; }
    public OpenAccount name(String value) { fields.put("name", value); return this; }
    public OpenAccount person(String value) { fields.put("person", value); return this; }
    public OpenAccount place(String value) { fields.put("place", value); return this; }
    public OpenAccount unit(String value) { fields.put("unit", value); return this; }
  }

  public static final class PacketOpen extends Body {
    public PacketOpen() { super(Map.of()); }
    public PacketOpen(Map<String, ?> copied) { super(copied); }
    public PacketOpen purpose(String value) { fields.put("purpose", value); return this; }
  }

  public static final class PapersEnter extends Body {
    public PapersEnter() { super(Map.of()); }
    public PapersEnter(Map<String, ?> copied) { super(copied); }
    public PapersEnter scan(String value) { fields.put("scan", value); return this; }
    public PapersEnter table(String value) { fields.put("table", value); return this; }
  }

  public static final class PaymentCertificateOfOriginals extends Body {
    public PaymentCertificateOfOriginals() { super(Map.of()); }
    public PaymentCertificateOfOriginals(Map<String, ?> copied) { super(copied); }
    public PaymentCertificateOfOriginals authorisation(String value) { fields.put("authorisation", value); return this; }
    public PaymentCertificateOfOriginals purpose(String value) { fields.put("purpose", value); return this; }
    public PaymentCertificateOfOriginals use(String value) { fields.put("use", value); return this; }
  }

  public static final class PaymentOpen extends Body {
    public PaymentOpen() { super(Map.of()); }
    public PaymentOpen(Map<String, ?> copied) { super(copied); }
    public PaymentOpen authorisation(String value) { fields.put("authorisation", value); return this; }
    public PaymentOpen purpose(String value) { fields.put("purpose", value); return this; }
  }

  public static final class PersonYear extends Body {
    public PersonYear() { super(Map.of()); }
    public PersonYear(Map<String, ?> copied) { super(copied); }
    public PersonYear person(String value) { fields.put("person", value); return this; }
    public PersonYear policies(List<String> value) { fields.put("policies", value); return this; }
    public PersonYear sealed(boolean value) { fields.put("sealed", value); return this; }
    public PersonYear year(long value) { fields.put("year", value); return this; }
  }

  public static final class Propose extends Body {
    public Propose() { super(Map.of()); }
    public Propose(Map<String, ?> copied) { super(copied); }
    public Propose changes(List<Map<String, ?>> value) { fields.put("changes", value); return this; }
    public Propose hours(long value) { fields.put("hours", value); return this; }
    public Propose reason(String value) { fields.put("reason", value); return this; }
  }

  public static final class PublicationApprove extends Body {
    public PublicationApprove() { super(Map.of()); }
    public PublicationApprove(Map<String, ?> copied) { super(copied); }
    public PublicationApprove reason(String value) { fields.put("reason", value); return this; }
    public PublicationApprove version(long value) { fields.put("version", value); return this; }
  }

  public static final class PublicationAssess extends Body {
    public PublicationAssess() { super(Map.of()); }
    public PublicationAssess(Map<String, ?> copied) { super(copied); }
    public PublicationAssess care(String value) { fields.put("care", value); return this; }
    public PublicationAssess charges(List<PublicationAssessCharges> value) { fields.put("charges", value); return this; }
    public PublicationAssess codes(String value) { fields.put("codes", value); return this; }
    public PublicationAssess date(long value) { fields.put("date", value); return this; }
    public PublicationAssess earlierEligibleFen(long value) { fields.put("earlierEligibleFen", value); return this; }
    public PublicationAssess earlierPaidFen(List<Long> value) { fields.put("earlierPaidFen", value); return this; }
    public PublicationAssess grade(String value) { fields.put("grade", value); return this; }
    public PublicationAssess groups(List<String> value) { fields.put("groups", value); return this; }
    public PublicationAssess place(String value) { fields.put("place", value); return this; }
    public PublicationAssess policy(String value) { fields.put("policy", value); return this; }
  }

  public static final class PublicationAssessCharges extends Body {
    public PublicationAssessCharges() { super(Map.of()); }
    public PublicationAssessCharges(Map<String, ?> copied) { super(copied); }
    public PublicationAssessCharges amountFen(long value) { fields.put("amountFen", value); return this; }
    public PublicationAssessCharges code(String value) { fields.put("code", value); return this; }
    public PublicationAssessCharges quantity(Object value) { fields.put("quantity", value); return this; }
  }

  public static final class PublicationDiscard extends Body {
    public PublicationDiscard() { super(Map.of()); }
    public PublicationDiscard(Map<String, ?> copied) { super(copied); }
    public PublicationDiscard reason(String value) { fields.put("reason", value); return this; }
    public PublicationDiscard version(long value) { fields.put("version", value); return this; }
  }

  public static final class PublicationOpen extends Body {
    public PublicationOpen() { super(Map.of()); }
    public PublicationOpen(Map<String, ?> copied) { super(copied); }
    public PublicationOpen authorisation(String value) { fields.put("authorisation", value); return this; }
    public PublicationOpen purpose(String value) { fields.put("purpose", value); return this; }
  }

  public static final class PublicationSetItems extends Body {
    public PublicationSetItems() { super(Map.of()); }
    public PublicationSetItems(Map<String, ?> copied) { super(copied); }
    public PublicationSetItems items(List<PublicationsItem> value) { fields.put("items", value); return this; }
  }

  public static final class PublicationTrails extends Body {
    public PublicationTrails() { super(Map.of()); }
    public PublicationTrails(Map<String, ?> copied) { super(copied); }
    public PublicationTrails keys(List<String> value) { fields.put("keys", value); return this; }
  }

  public static final class PublicationValue extends Body {
    public PublicationValue() { super(Map.of()); }
    public PublicationValue(Map<String, ?> copied) { super(copied); }
    public PublicationValue through(long value) { fields.put("through", value); return this; }
  }

  public static final class PublicationWithdraw extends Body {
    public PublicationWithdraw() { super(Map.of()); }
    public PublicationWithdraw(Map<String, ?> copied) { super(copied); }
    public PublicationWithdraw reason(String value) { fields.put("reason", value); return this; }
    public PublicationWithdraw version(long value) { fields.put("version", value); return this; }
  }

  public static final class PublicationsAgain extends Body {
    public PublicationsAgain() { super(Map.of()); }
    public PublicationsAgain(Map<String, ?> copied) { super(copied); }
    public PublicationsAgain deductibleFen(long value) { fields.put("deductibleFen", value); return this; }
  }

  public static final class PublicationsBenefit extends Body {
    public PublicationsBenefit() { super(Map.of()); }
    public PublicationsBenefit(Map<String, ?> copied) { super(copied); }
    public PublicationsBenefit capFen(long value) { fields.put("capFen", value); return this; }
    public PublicationsBenefit deductibleFen(long value) { fields.put("deductibleFen", value); return this; }
    public PublicationsBenefit tiers(List<PublicationsTier> value) { fields.put("tiers", value); return this; }
  }

  public static final class PublicationsCharge extends Body {
    public PublicationsCharge() { super(Map.of()); }
    public PublicationsCharge(Map<String, ?> copied) { super(copied); }
    public PublicationsCharge firstSelfPaidBp(long value) { fields.put("firstSelfPaidBp", value); return this; }
    /** One of: NONE, A, B. */
    public PublicationsCharge grade(String value) { fields.put("grade", value); return this; }
    public PublicationsCharge limit(long value) { fields.put("limit", value); return this; }
    public PublicationsCharge name(String value) { fields.put("name", value); return this; }
  }

  public static final class PublicationsItem extends Body {
    public PublicationsItem() { super(Map.of()); }
    public PublicationsItem(Map<String, ?> copied) { super(copied); }
    public PublicationsItem code(String value) { fields.put("code", value); return this; }
    public PublicationsItem endedDate(long value) { fields.put("endedDate", value); return this; }
    public PublicationsItem sources(PublicationsSources value) { fields.put("sources", value); return this; }
    public PublicationsItem term(PublicationsTerm value) { fields.put("term", value); return this; }
  }

  public static final class PublicationsMapping extends Body {
    public PublicationsMapping() { super(Map.of()); }
    public PublicationsMapping(Map<String, ?> copied) { super(copied); }
    public PublicationsMapping code(String value) { fields.put("code", value); return this; }
  }

  public static final class PublicationsRow extends Body {
    public PublicationsRow() { super(Map.of()); }
    public PublicationsRow(Map<String, ?> copied) { super(copied); }
    public PublicationsRow again(PublicationsAgain value) { fields.put("again", value); return this; }
    public PublicationsRow benefit(PublicationsBenefit value) { fields.put("benefit", value); return this; }
    public PublicationsRow capCare(List<String> value) { fields.put("capCare", value); return this; }
    public PublicationsRow care(List<String> value) { fields.put("care", value); return this; }
    public PublicationsRow deductibleCapFen(long value) { fields.put("deductibleCapFen", value); return this; }
    public PublicationsRow deductibleCare(List<String> value) { fields.put("deductibleCare", value); return this; }
    public PublicationsRow firstSelfPaidBp(long value) { fields.put("firstSelfPaidBp", value); return this; }
    /** One of: POOLED, SERIOUS, ACCOUNT, CIVIL, AID, OTHER. */
    public PublicationsRow fund(String value) { fields.put("fund", value); return this; }
    public PublicationsRow further(boolean value) { fields.put("further", value); return this; }
    public PublicationsRow furtherGroups(List<String> value) { fields.put("furtherGroups", value); return this; }
    public PublicationsRow grade(String value) { fields.put("grade", value); return this; }
    public PublicationsRow group(String value) { fields.put("group", value); return this; }
    public PublicationsRow laterDeductiblesFen(List<Long> value) { fields.put("laterDeductiblesFen", value); return this; }
    /** One of: VISIT, DAY, MONTH, QUARTER. */
    public PublicationsRow period(String value) { fields.put("period", value); return this; }
    public PublicationsRow periodCapFen(long value) { fields.put("periodCapFen", value); return this; }
    /** One of: ANYWHERE, LOCAL, FILED, UNFILED. */
    public PublicationsRow place(String value) { fields.put("place", value); return this; }
    /** One of: UNLIMITED, PROVINCE, BEYOND. */
    public PublicationsRow reach(String value) { fields.put("reach", value); return this; }
    public PublicationsRow withClassB(boolean value) { fields.put("withClassB", value); return this; }
    public PublicationsRow withoutDeductible(boolean value) { fields.put("withoutDeductible", value); return this; }
    public PublicationsRow yearly(boolean value) { fields.put("yearly", value); return this; }
    public PublicationsRow yearlyBands(boolean value) { fields.put("yearlyBands", value); return this; }
  }

  public static final class PublicationsScheme extends Body {
    public PublicationsScheme() { super(Map.of()); }
    public PublicationsScheme(Map<String, ?> copied) { super(copied); }
    public PublicationsScheme rows(List<PublicationsRow> value) { fields.put("rows", value); return this; }
  }

  public static final class PublicationsSource extends Body {
    public PublicationsSource() { super(Map.of()); }
    public PublicationsSource(Map<String, ?> copied) { super(copied); }
    public PublicationsSource classBBp(long value) { fields.put("classBBp", value); return this; }
    public PublicationsSource fromDate(long value) { fields.put("fromDate", value); return this; }
    public PublicationsSource group(String value) { fields.put("group", value); return this; }
    public PublicationsSource id(String value) { fields.put("id", value); return this; }
    /** One of: LISTED, GRADE, LIMIT, SHARE. */
    public PublicationsSource property(String value) { fields.put("property", value); return this; }
    public PublicationsSource region(String value) { fields.put("region", value); return this; }
    public PublicationsSource sort(String value) { fields.put("sort", value); return this; }
    public PublicationsSource untilDate(long value) { fields.put("untilDate", value); return this; }
    public PublicationsSource updated(long value) { fields.put("updated", value); return this; }
    public PublicationsSource value(long value) { fields.put("value", value); return this; }
    public PublicationsSource withdrawn(boolean value) { fields.put("withdrawn", value); return this; }
  }

  public static final class PublicationsSources extends Body {
    public PublicationsSources() { super(Map.of()); }
    public PublicationsSources(Map<String, ?> copied) { super(copied); }
    public PublicationsSources rows(List<PublicationsSource> value) { fields.put("rows", value); return this; }
  }

  public static final class PublicationsTerm extends Body {
    public PublicationsTerm() { super(Map.of()); }
    public PublicationsTerm(Map<String, ?> copied) { super(copied); }
    public PublicationsTerm benefit(PublicationsBenefit value) { fields.put("benefit", value); return this; }
    public PublicationsTerm charge(PublicationsCharge value) { fields.put("charge", value); return this; }
    public PublicationsTerm fromDate(long value) { fields.put("fromDate", value); return this; }
    public PublicationsTerm mapping(PublicationsMapping value) { fields.put("mapping", value); return this; }
    public PublicationsTerm scheme(PublicationsScheme value) { fields.put("scheme", value); return this; }
    public PublicationsTerm threshold(PublicationsThreshold value) { fields.put("threshold", value); return this; }
    public PublicationsTerm untilDate(long value) { fields.put("untilDate", value); return this; }
  }

  public static final class PublicationsThreshold extends Body {
    public PublicationsThreshold() { super(Map.of()); }
    public PublicationsThreshold(Map<String, ?> copied) { super(copied); }
    public PublicationsThreshold least(long value) { fields.put("least", value); return this; }
    public PublicationsThreshold most(long value) { fields.put("most", value); return this; }
  }

  public static final class PublicationsTier extends Body {
    public PublicationsTier() { super(Map.of()); }
    public PublicationsTier(Map<String, ?> copied) { super(copied); }
    public PublicationsTier aboveFen(long value) { fields.put("aboveFen", value); return this; }
    public PublicationsTier ratioBp(long value) { fields.put("ratioBp", value); return this; }
  }

  public static final class SendApplication extends Body {
    public SendApplication() { super(Map.of()); }
    public SendApplication(Map<String, ?> copied) { super(copied); }
    public SendApplication applicant(SendApplicationApplicant value) { fields.put("applicant", value); return this; }
    public SendApplication check(SendApplicationCheck value) { fields.put("check", value); return this; }
    public SendApplication insurance(String value) { fields.put("insurance", value); return this; }
    public SendApplication invoices(List<String> value) { fields.put("invoices", value); return this; }
    public SendApplication number(String value) { fields.put("number", value); return this; }
    public SendApplication payee(SendApplicationPayee value) { fields.put("payee", value); return this; }
    public SendApplication region(String value) { fields.put("region", value); return this; }
    public SendApplication settlements(List<String> value) { fields.put("settlements", value); return this; }
    public SendApplication verify(SendApplicationVerify value) { fields.put("verify", value); return this; }
  }

  public static final class SendApplicationApplicant extends Body {
    public SendApplicationApplicant() { super(Map.of()); }
    public SendApplicationApplicant(Map<String, ?> copied) { super(copied); }
    public SendApplicationApplicant identityNumber(String value) { fields.put("identityNumber", value); return this; }
    public SendApplicationApplicant name(String value) { fields.put("name", value); return this; }
  }

  public static final class SendApplicationCheck extends Body {
    public SendApplicationCheck() { super(Map.of()); }
    public SendApplicationCheck(Map<String, ?> copied) { super(copied); }
    public SendApplicationCheck outcome(Map<String, ?> value) { fields.put("outcome", value); return this; }
    public SendApplicationCheck salt(String value) { fields.put("salt", value); return this; }
  }

  public static final class SendApplicationPayee extends Body {
    public SendApplicationPayee() { super(Map.of()); }
    public SendApplicationPayee(Map<String, ?> copied) { super(copied); }
    public SendApplicationPayee account(String value) { fields.put("account", value); return this; }
    public SendApplicationPayee bank(String value) { fields.put("bank", value); return this; }
    public SendApplicationPayee city(String value) { fields.put("city", value); return this; }
    public SendApplicationPayee name(String value) { fields.put("name", value); return this; }
  }

  public static final class SendApplicationVerify extends Body {
    public SendApplicationVerify() { super(Map.of()); }
    public SendApplicationVerify(Map<String, ?> copied) { super(copied); }
    public SendApplicationVerify challenge(String value) { fields.put("challenge", value); return this; }
    public SendApplicationVerify code(String value) { fields.put("code", value); return this; }
    /** One of: face, carrier, sms, idCard. */
    public SendApplicationVerify means(String value) { fields.put("means", value); return this; }
    public SendApplicationVerify phone(String value) { fields.put("phone", value); return this; }
    public SendApplicationVerify picture(String value) { fields.put("picture", value); return this; }
  }

  public static final class SendSmsCode extends Body {
    public SendSmsCode() { super(Map.of()); }
    public SendSmsCode(Map<String, ?> copied) { super(copied); }
    public SendSmsCode account(String value) { fields.put("account", value); return this; }
    public SendSmsCode grantee(String value) { fields.put("grantee", value); return this; }
    public SendSmsCode holder(String value) { fields.put("holder", value); return this; }
    public SendSmsCode name(String value) { fields.put("name", value); return this; }
    public SendSmsCode person(String value) { fields.put("person", value); return this; }
    public SendSmsCode phone(String value) { fields.put("phone", value); return this; }
    public SendSmsCode purpose(String value) { fields.put("purpose", value); return this; }
  }

  public static final class SettlementAddReader extends Body {
    public SettlementAddReader() { super(Map.of()); }
    public SettlementAddReader(Map<String, ?> copied) { super(copied); }
    public SettlementAddReader member(String value) { fields.put("member", value); return this; }
  }

  public static final class SettlementCertificateOfOriginals extends Body {
    public SettlementCertificateOfOriginals() { super(Map.of()); }
    public SettlementCertificateOfOriginals(Map<String, ?> copied) { super(copied); }
    public SettlementCertificateOfOriginals authorisation(String value) { fields.put("authorisation", value); return this; }
    public SettlementCertificateOfOriginals purpose(String value) { fields.put("purpose", value); return this; }
    public SettlementCertificateOfOriginals use(String value) { fields.put("use", value); return this; }
  }

  public static final class SettlementConfirm extends Body {
    public SettlementConfirm() { super(Map.of()); }
    public SettlementConfirm(Map<String, ?> copied) { super(copied); }
    public SettlementConfirm reason(String value) { fields.put("reason", value); return this; }
    public SettlementConfirm version(long value) { fields.put("version", value); return this; }
  }

  public static final class SettlementConfirmDecision extends Body {
    public SettlementConfirmDecision() { super(Map.of()); }
    public SettlementConfirmDecision(Map<String, ?> copied) { super(copied); }
    public SettlementConfirmDecision invoice(String value) { fields.put("invoice", value); return this; }
    public SettlementConfirmDecision reason(String value) { fields.put("reason", value); return this; }
    /** One of: NONE, ACCEPT, RELEASE, WAIVE. */
    public SettlementConfirmDecision verdict(String value) { fields.put("verdict", value); return this; }
  }

  public static final class SettlementDecide extends Body {
    public SettlementDecide() { super(Map.of()); }
    public SettlementDecide(Map<String, ?> copied) { super(copied); }
    public SettlementDecide invoice(String value) { fields.put("invoice", value); return this; }
    public SettlementDecide reason(String value) { fields.put("reason", value); return this; }
    /** One of: NONE, ACCEPT, RELEASE, WAIVE. */
    public SettlementDecide verdict(String value) { fields.put("verdict", value); return this; }
  }

  public static final class SettlementLayout extends Body {
    public SettlementLayout() { super(Map.of()); }
    public SettlementLayout(Map<String, ?> copied) { super(copied); }
    public SettlementLayout authorisation(String value) { fields.put("authorisation", value); return this; }
    /** One of: pdf, ofd. */
    public SettlementLayout format(String value) { fields.put("format", value); return this; }
    public SettlementLayout purpose(String value) { fields.put("purpose", value); return this; }
    public SettlementLayout use(String value) { fields.put("use", value); return this; }
  }

  public static final class SettlementLink extends Body {
    public SettlementLink() { super(Map.of()); }
    public SettlementLink(Map<String, ?> copied) { super(copied); }
    public SettlementLink invoice(String value) { fields.put("invoice", value); return this; }
  }

  public static final class SettlementOpen extends Body {
    public SettlementOpen() { super(Map.of()); }
    public SettlementOpen(Map<String, ?> copied) { super(copied); }
    public SettlementOpen authorisation(String value) { fields.put("authorisation", value); return this; }
    public SettlementOpen purpose(String value) { fields.put("purpose", value); return this; }
  }

  public static final class SettlementPreview extends Body {
    public SettlementPreview() { super(Map.of()); }
    public SettlementPreview(Map<String, ?> copied) { super(copied); }
    public SettlementPreview authorisation(String value) { fields.put("authorisation", value); return this; }
    public SettlementPreview purpose(String value) { fields.put("purpose", value); return this; }
    public SettlementPreview use(String value) { fields.put("use", value); return this; }
  }

  public static final class SettlementRefund extends Body {
    public SettlementRefund() { super(Map.of()); }
    public SettlementRefund(Map<String, ?> copied) { super(copied); }
    public SettlementRefund channel(String value) { fields.put("channel", value); return this; }
    public SettlementRefund reason(String value) { fields.put("reason", value); return this; }
    public SettlementRefund recipient(String value) { fields.put("recipient", value); return this; }
    public SettlementRefund version(long value) { fields.put("version", value); return this; }
  }

  public static final class SettlementRemoveReader extends Body {
    public SettlementRemoveReader() { super(Map.of()); }
    public SettlementRemoveReader(Map<String, ?> copied) { super(copied); }
    public SettlementRemoveReader member(String value) { fields.put("member", value); return this; }
  }

  public static final class SettlementReserve extends Body {
    public SettlementReserve() { super(Map.of()); }
    public SettlementReserve(Map<String, ?> copied) { super(copied); }
    public SettlementReserve invoice(String value) { fields.put("invoice", value); return this; }
  }

  public static final class SettlementRevoke extends Body {
    public SettlementRevoke() { super(Map.of()); }
    public SettlementRevoke(Map<String, ?> copied) { super(copied); }
    public SettlementRevoke channel(String value) { fields.put("channel", value); return this; }
    public SettlementRevoke reason(String value) { fields.put("reason", value); return this; }
    public SettlementRevoke recipient(String value) { fields.put("recipient", value); return this; }
    public SettlementRevoke version(long value) { fields.put("version", value); return this; }
  }

  public static final class SettlementTrails extends Body {
    public SettlementTrails() { super(Map.of()); }
    public SettlementTrails(Map<String, ?> copied) { super(copied); }
    public SettlementTrails keys(List<String> value) { fields.put("keys", value); return this; }
  }

  public static final class SettlementUpload extends Body {
    public SettlementUpload() { super(Map.of()); }
    public SettlementUpload(Map<String, ?> copied) { super(copied); }
    public SettlementUpload channel(String value) { fields.put("channel", value); return this; }
    public SettlementUpload recipient(String value) { fields.put("recipient", value); return this; }
    public SettlementUpload revoke(boolean value) { fields.put("revoke", value); return this; }
  }

  public static final class SettlementVoid extends Body {
    public SettlementVoid() { super(Map.of()); }
    public SettlementVoid(Map<String, ?> copied) { super(copied); }
    public SettlementVoid channel(String value) { fields.put("channel", value); return this; }
    public SettlementVoid reason(String value) { fields.put("reason", value); return this; }
    public SettlementVoid recipient(String value) { fields.put("recipient", value); return this; }
    public SettlementVoid version(long value) { fields.put("version", value); return this; }
  }

  public static final class StatementAddReader extends Body {
    public StatementAddReader() { super(Map.of()); }
    public StatementAddReader(Map<String, ?> copied) { super(copied); }
    public StatementAddReader member(String value) { fields.put("member", value); return this; }
  }

  public static final class StatementCertificateOfOriginals extends Body {
    public StatementCertificateOfOriginals() { super(Map.of()); }
    public StatementCertificateOfOriginals(Map<String, ?> copied) { super(copied); }
    public StatementCertificateOfOriginals authorisation(String value) { fields.put("authorisation", value); return this; }
    public StatementCertificateOfOriginals purpose(String value) { fields.put("purpose", value); return this; }
    public StatementCertificateOfOriginals use(String value) { fields.put("use", value); return this; }
  }

  public static final class StatementConfirm extends Body {
    public StatementConfirm() { super(Map.of()); }
    public StatementConfirm(Map<String, ?> copied) { super(copied); }
    public StatementConfirm reason(String value) { fields.put("reason", value); return this; }
    public StatementConfirm version(long value) { fields.put("version", value); return this; }
  }

  public static final class StatementDispute extends Body {
    public StatementDispute() { super(Map.of()); }
    public StatementDispute(Map<String, ?> copied) { super(copied); }
    public StatementDispute reason(String value) { fields.put("reason", value); return this; }
    public StatementDispute version(long value) { fields.put("version", value); return this; }
  }

  public static final class StatementGap extends Body {
    public StatementGap() { super(Map.of()); }
    public StatementGap(Map<String, ?> copied) { super(copied); }
    public StatementGap baseFen(long value) { fields.put("baseFen", value); return this; }
    /** One of: accrual, cash, reported. */
    public StatementGap basis(String value) { fields.put("basis", value); return this; }
    public StatementGap dueDate(long value) { fields.put("dueDate", value); return this; }
    public StatementGap governmentFen(long value) { fields.put("governmentFen", value); return this; }
    public StatementGap insurance(String value) { fields.put("insurance", value); return this; }
    public StatementGap own(boolean value) { fields.put("own", value); return this; }
    public StatementGap recipient(String value) { fields.put("recipient", value); return this; }
    public StatementGap region(String value) { fields.put("region", value); return this; }
    public StatementGap reports(List<String> value) { fields.put("reports", value); return this; }
    public StatementGap shares(String value) { fields.put("shares", value); return this; }
    public StatementGap update(boolean value) { fields.put("update", value); return this; }
    public StatementGap year(long value) { fields.put("year", value); return this; }
  }

  public static final class StatementLayout extends Body {
    public StatementLayout() { super(Map.of()); }
    public StatementLayout(Map<String, ?> copied) { super(copied); }
    /** One of: pdf, ofd. */
    public StatementLayout format(String value) { fields.put("format", value); return this; }
  }

  public static final class StatementOpen extends Body {
    public StatementOpen() { super(Map.of()); }
    public StatementOpen(Map<String, ?> copied) { super(copied); }
    public StatementOpen authorisation(String value) { fields.put("authorisation", value); return this; }
    public StatementOpen purpose(String value) { fields.put("purpose", value); return this; }
  }

  public static final class StatementRemoveReader extends Body {
    public StatementRemoveReader() { super(Map.of()); }
    public StatementRemoveReader(Map<String, ?> copied) { super(copied); }
    public StatementRemoveReader member(String value) { fields.put("member", value); return this; }
  }

  public static final class StatementTrails extends Body {
    public StatementTrails() { super(Map.of()); }
    public StatementTrails(Map<String, ?> copied) { super(copied); }
    public StatementTrails keys(List<String> value) { fields.put("keys", value); return this; }
  }

  public static final class StatementUphold extends Body {
    public StatementUphold() { super(Map.of()); }
    public StatementUphold(Map<String, ?> copied) { super(copied); }
    public StatementUphold reason(String value) { fields.put("reason", value); return this; }
    public StatementUphold version(long value) { fields.put("version", value); return this; }
  }

  public static final class StatementWithdraw extends Body {
    public StatementWithdraw() { super(Map.of()); }
    public StatementWithdraw(Map<String, ?> copied) { super(copied); }
    public StatementWithdraw reason(String value) { fields.put("reason", value); return this; }
    public StatementWithdraw version(long value) { fields.put("version", value); return this; }
  }

  public static final class StatementsLine extends Body {
    public StatementsLine() { super(Map.of()); }
    public StatementsLine(Map<String, ?> copied) { super(copied); }
    public StatementsLine count(long value) { fields.put("count", value); return this; }
    public StatementsLine fen(long value) { fields.put("fen", value); return this; }
    public StatementsLine item(String value) { fields.put("item", value); return this; }
  }

  public static final class StoreBankProfile extends Body {
    public StoreBankProfile() { super(Map.of()); }
    public StoreBankProfile(Map<String, ?> copied) { super(copied); }
    public StoreBankProfile profile(Map<String, ?> value) { fields.put("profile", value); return this; }
  }

  public static final class Vote extends Body {
    public Vote() { super(Map.of()); }
    public Vote(Map<String, ?> copied) { super(copied); }
    public Vote approve(boolean value) { fields.put("approve", value); return this; }
    public Vote opinion(String value) { fields.put("opinion", value); return this; }
  }
}
