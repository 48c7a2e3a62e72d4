extension Chinese {
  /// What commands about settlements, accounts, archives, publications and consent do, with their
  /// options.
  static let usageOfRecords = """
    Show at most this many of the newest events.
    最多显示最近的若干条事件

    Write the self-contained proof here; check it with 'yilian verify'.
    将独立的证明文件写入此处；用“yilian verify”核验

    --most is {1}: use 1 or more.
    --most 为 {1}：请使用不小于 1 的数。

    A line of JSON is one record: {"name": "PLACE:NUMBER", "facts": {…}, "person": "…", "unit": \
    "…", "files": ["…"]}. 'show --json' prints facts in the same form. Bad records are listed \
    with the reason, the others recorded. Repeating is safe. "applicant" and "payee" name further \
    persons.
    每行 JSON 为一条记录：{"name": "PLACE:NUMBER", "facts": {…}, "person": "…", "unit": "…", "files": \
    ["…"]}。“show --json”以同样的形式输出事实。有误的记录列出原因，其余照常上链。可放心重复执行。\
    "applicant" 和 "payee" 指明申请人与收款人。

    Compares a settlement with its invoice, and joins them on the ledger.
    核对结算与其票据（票实核对），并在账本上关联

    Compares the sums and settlements of an institution with the ledger's.
    将医药机构的汇总与明细同账本对账

    Lists the records of a person, unit or institution, proven to be complete.
    列出某人员、单位或机构的记录，并证明没有遗漏

    Only the facts: leave the sealed contents closed.
    仅显示事实，不打开密封内容

    Records what is in files: those of the field, or lines of JSON.
    将文件中的内容上链：业务文件或逐行 JSON

    Records, shows, compares and ends settlements (结算).
    结算的上链、查看、核对与终止

    STEP is one of:
    可用步骤：

    Shows a record, proven; with --as MEMBER its sealed contents as well.
    显示记录及其证明；加 --as 成员 时一并显示密封内容

    Shows the history of a record, proven; can save the proof.
    显示记录的轨迹及其证明，可保存证明

    Takes a step with a record: the word 'step' can be left out.
    对记录执行一个步骤；“step”一词可省略

    Takes the sums of a period (3201) and, to say which settlement differs, its settlements \
    (3202). Exit code 1: something differs.
    读取一段时期的汇总（3201）；若加上明细（3202），可指出不一致的结算。退出码 1：存在不一致。

    The area of care (就医地), if the files do not say.
    就医地，文件未写明时使用

    The area of the insurance (参保地), if the files do not say.
    参保地，文件未写明时使用

    The file with the sums, and the one with the settlements.
    汇总文件与明细文件

    The first day, yyyymmdd.
    起始日期，格式 yyyymmdd

    The institution's code (定点医药机构编号), if the files do not say.
    定点医药机构编号，文件未写明时使用

    The institution's code (定点医药机构编号).
    定点医药机构编号

    The institution's name (定点医药机构名称), if the files do not say.
    定点医药机构名称，文件未写明时使用

    The kind of insurance (险种), if the files do not say.
    险种，文件未写明时使用

    The kind of insurance (险种), such as 310.
    险种，例如 310

    The last day, yyyymmdd. (default: the first)
    截止日期，格式 yyyymmdd（默认：起始日期）

    The member who owns the records (default: the one who imports).
    记录的所有者成员（默认：执行导入的成员）

    The reason, for the record's trail. It is kept for ever: name nobody.
    写入记录轨迹的理由；永久保存，请勿写入个人信息

    The record's name: PLACE:NUMBER.
    记录名称：PLACE:NUMBER

    The step.
    步骤

    The version that the decision is based on. (default: the newest)
    决定所依据的版本（默认：最新版本）

    The year of the records.
    记录年份

    What differs is kept with the invoice. 'import' links by itself.
    不一致之处随票据保存。“import”会自动关联。

    Who decided: a staff number or a desk, not a person's name.
    决定人：请填工号或岗位，不要填姓名

    Who opens sealed contents is an event in the record's trail, with --purpose and --operator.
    打开密封内容会记入记录轨迹，包括 --purpose 和 --operator。

    Who records them: a staff number or a desk, not a person's name.
    经办人：请填工号或岗位，不要填姓名

    '{1}' is no step: use {2}.
    没有步骤“{1}”：请使用 {2}。

    {1} is no day: write it as yyyymmdd.
    {1} 不是有效日期：请按 yyyymmdd 书写。

    --class-b is {1}: use 0 to 100.
    --class-b 为 {1}：请使用 0 至 100。

    By what: face, carrier, sms, idCard or insuranceCode.
    核验方式：face、carrier、sms、idCard 或 insuranceCode

    Catalogues: files, ZIP archives or folders.
    目录：文件、ZIP 压缩包或文件夹

    Closes an account in which nothing is open (注销).
    注销没有未了事项的账户

    Confirms what another member proposed (复核).
    复核另一成员登记的事项

    Counts who is on the black or the white list of a place, proven to be complete.
    列出某地黑名单或白名单上的账户，并证明没有遗漏

    Divides the lines of an invoice's file by a catalogue on the ledger.
    按账本上的目录划分票据明细的费用

    Ends a standing: a prescription is dispensed, an entry is lifted.
    终止一项登记：处方已配药、名单已解除等

    Ends an enrolment and begins the one that the new place proposed (转移).
    终止原参保关系，并启用新参保地已登记的参保关系

    Enrolments, benefits and entries of the black and the white list wait for another member: \
    'yilian account confirm'.
    参保、专项待遇及黑白名单须由另一成员复核：“yilian account confirm”。

    First the price limit, then the first share of class B; what the catalogue does not have the \
    person pays. The catalogue can be another province's that was adopted here.
    先扣超限价部分，再扣乙类先自付部分；目录外费用由个人承担。可使用本链收录的外省目录。

    From when on entries hold that do not say, yyyymmdd. (default: the publication's)
    条目未写明时的生效日期，格式 yyyymmdd（默认：公布件的生效日期）

    It leads there no longer.
    取消该标识

    Keeps accounts of persons and units: identity, lists, enrolments, rights (数字账户).
    个人与单位的数字账户：身份、名单、参保、权限

    Lets a phone number or an insured person's code lead to the account (归户标识).
    将手机号码或参保人编码登记为账户的归户标识

    Name one with --phone or --insured-code.
    请用 --phone 或 --insured-code 指定其一。

    Of a code that comes again the newest version counts. A code has one meaning on each day: a \
    new one ends the one before it. Repeating is safe.
    同一编码以最新版本为准。每个编码每天只有一种含义：新条目终止前一条目。可放心重复执行。

    Of several, it is the one that counts.
    多项并存时选定此项

    Opens the account of a person or unit (开户).
    为个人或单位开户

    Publishes a policy, a catalogue or the like, or a new version of it.
    发布政策、目录等，或其新版本

    Publishes and looks up policies, catalogues, codes and rules (公布件).
    政策、目录、代码与规则的发布和查询

    Records an identity check with its outcome (身份核验).
    登记身份核验及其结果

    Rules and plans need the approval of another member: 'yilian publication approve NAME'. They \
    do not change after that.
    规则和方案须由另一成员审核：“yilian publication approve 名称”，审核后不再更改。

    Says something of a person or unit: an enrolment, a filing, an entry of a list (登记).
    登记个人或单位的参保、备案、名单等

    Sets the codes of a publication from catalogues (1301 to 1319).
    按目录文件（1301 至 1319）设置公布件的条目

    Shows an account, proven: standings, lists, the latest identity check.
    显示账户及其证明：登记事项、名单、最近一次身份核验

    Shows the history of an account, proven; can save the proof.
    显示账户的轨迹及其证明，可保存证明

    Shows what a code means on a day: one answer, or proof that there is none.
    显示某编码在某日的含义：唯一结果，或不存在的证明

    The authorisation that it is for.
    所用于的授权

    The code, as files write it.
    编码，与文件中的写法一致

    The day, yyyymmdd. (default: today)
    日期，格式 yyyymmdd（默认：今天）

    The document itself; everybody can read it.
    文件本身，所有人可读

    The first day on which it holds, yyyymmdd.
    生效日期，格式 yyyymmdd

    The institution that it is about.
    所涉机构

    The insured person's code (参保人编码).
    参保人编码

    The invoice's file.
    票据文件

    The kind: enrolment, filing, benefit, medication, institution, aid, prescription, black, \
    white, suspension, agreement, station, licence or right.
    类别：enrolment（参保）、filing（备案）、benefit（专项待遇）、medication（存余药量）、institution（定点选择）、aid（救助身份）、prescri\
    ption（处方）、black（黑名单）、white（白名单）、suspension（待遇暂停）、agreement（定点协议）、station（基层站点）、licence（资质）或 \
    right（事项权限）

    The last day, yyyymmdd. (default: no end)
    失效日期，格式 yyyymmdd（默认：长期有效）

    The list: black or white.
    名单：black 或 white

    The number of the document (文号).
    文号

    The number of the proposed enrolment.
    已登记待生效的参保编号

    The number, unique within the kind.
    编号，在该类别内唯一

    The phone number.
    手机号码

    The place of enrolment (参保地); of a unit, its own.
    参保地；单位则为其所在地

    The place whose authority says so: six digits.
    作出登记的统筹区：六位数字

    The place: six digits.
    统筹区：六位数字

    The policy: PLACE:NUMBER and the code of its benefit, separated by a slash.
    待遇政策：PLACE:NUMBER 与其待遇编码，以斜线分隔

    The publication with the meanings of the institution's own codes: PLACE:NUMBER.
    机构自有编码的对照表公布件：PLACE:NUMBER

    The title (标题).
    标题

    What came of it: failed, recognised or verified.
    核验结果：failed、recognised 或 verified

    What it does not show is not so: that somebody is on no black list, for example.
    未显示的即不存在：例如可据此证明某人不在黑名单中。

    What it is about: an insurance, a right, a list.
    范围：险种、权限或名单

    What it is: policy, catalogue, style, rule, codes or plan.
    类别：policy（待遇政策）、catalogue（目录）、style（版式）、rule（规则）、codes（代码表）或 plan（方案）

    What the person pays first of class B, in percent, where entries do not say.
    条目未写明时的乙类先自付比例（百分比）

    Who checked.
    核验机构

    Write the contents to this folder; sealed ones with --as.
    将内容写入此文件夹；密封内容需 --as

    Answers what is asked under authorisations in force, each for one use. Several may run side \
    by side; Ctrl-C ends it, and it goes on from there when it is started again.
    答复有效授权下的调阅请求，每次密钥仅供一次调阅。可同时运行多个；按 Ctrl-C 结束，再次启动后从原处继续。

    Asks a person for the right to read records (申请).
    向个人申请调阅记录的授权

    Asks for, registers and uses consents to read records (统一授权).
    授权的申请、登记与使用

    By which channel the matter was handled (办理渠道).
    办理渠道

    Check who the person is first, for this authorisation: 'yilian account check --for NUMBER'. \
    The consent names the person's records of the kinds and days that were asked for.
    请先为此授权核验本人身份：“yilian account check --for 授权编号”。同意后，授权中会列明所申请类别和日期内的本人记录。

    Codes of problems, such as 1-3.
    问题代码，例如 1-3

    Days for which the right is asked, at most 366.
    申请的授权天数，最多 366

    Files, checks, shows and reads archives (电子档案).
    电子档案的归档、检测、查看与调阅

    How often it may be used. (default: any number of times)
    调阅次数上限（默认：不限）

    Kinds of records: invoice, settlement, archive.
    记录类别：invoice、settlement、archive

    Lists who read a person's records, when and why, proven to be complete.
    列出何人何时因何调阅了某人的记录，并证明没有遗漏

    Only this record, as KIND/NAME. Repeat it for others.
    仅限此记录，格式 KIND/NAME；可重复指定多条

    Prints a number, which the person gives the registrar of their account: by it they see who \
    asks for what. Nothing can be read before they consent.
    输出授权编号，由本人提供给其账户的登记机构：凭此可看到何人申请何种内容。本人同意之前不能调阅。

    Reads records under an authorisation (调阅).
    凭授权调阅记录

    Records whether an archive is authentic, complete, usable and secure (四性检测).
    登记档案的四性检测结果：真实、完整、可用、安全

    Registers a person's consent (同意).
    登记本人同意授权

    Registers that a person does not consent (拒绝).
    登记本人拒绝授权

    Releases the keys of this member's records to who may read them.
    向获得授权者释放本成员所有记录的密钥

    Shows an authorisation, proven: who may read what, until when.
    显示授权及其证明：谁可调阅什么，到何时为止

    Takes a consent back: nothing more is read from then on (撤销).
    撤销授权：此后不能再调阅

    The authorisation's number.
    授权编号

    The category: insured, contribution, transfer, change or matter.
    类别：insured（参保信息）、contribution（缴费）、transfer（转移）、change（变更）或 matter（业务档案）

    The first day of the records, yyyymmdd.
    记录的起始日期，格式 yyyymmdd

    The last day of the records, yyyymmdd. (default: no end)
    记录的截止日期，格式 yyyymmdd（默认：不限）

    The owners of the records release the keys for this one use: 'yilian authorisation serve' \
    does so for them. Each record's trail says who read it, when and why.
    记录所有者为本次调阅释放密钥：由“yilian authorisation serve”代为答复。每条记录的轨迹会写明何人何时因何调阅。

    The place of the authority that gave the number (档号): six digits.
    编制档号的机构所在地：六位数字

    The records, as KIND/NAME. (default: those that it names)
    记录，格式 KIND/NAME（默认：授权中列明的记录）

    What it is not: authentic, complete, usable or secure.
    未通过的项目：authentic（真实）、complete（完整）、usable（可用）或 secure（安全）

    What they are for (用途).
    用途

    When: filing, transfer or preservation.
    环节：filing（归档）、transfer（移交）或 preservation（长期保存）

    Whom the files are about: an identity number.
    档案所属人的证件号码

    Write the files to this folder.
    将文件写入此文件夹

    Says whom a record concerns, if who recorded it could not.
    登记记录的归属（上链者无法登记时使用）

    The member who acts has the chain's index key and may read the record. A wrong person is \
    corrected by another member than the one who named them.
    操作的成员须持有本链的盲索引密钥，并可阅读该记录。登记有误时，须由另一成员更正。

    The person's identity number, or a phone number or code that their account has.
    本人的身份证号，或其账户关联的手机号码、参保人编码

    Reports a standing to another chain, such as a filing for treatment elsewhere.
    向另一条链报送一项登记，如异地就医备案

    Its recipient reads it with 'yilian packet open', and sets the standing there.
    接收方用“yilian packet open”读取，并在其链上登记

    They passed the check for filing (四性检测): record that as well.
    已通过归档环节的四性检测：一并记录检测结果

    Approves a request at one level of its custodian (审批).
    在保管单位完成一级审批

    Lists a person's consents of the last 30 years, proven to be complete.
    列出本人近 30 年的授权，并证明没有遗漏

    Reports a consent or its end to a registrar of another chain.
    向另一条链的登记机构报送授权或其撤销

    Its recipient reads it with 'yilian packet open', and grants the same there.
    接收方用“yilian packet open”读取，并在其链上登记相同的授权

    Where the person consents (渠道): counter, widget, qrCode, app or terminal.
    授权渠道：counter、widget、qrCode、app 或 terminal

    Prints a one-time code that a person shows to a unit (授权码).
    生成一次性授权码，供本人向单位出示

    The unit asks with it within five minutes: 'yilian authorisation request --code CODE'. Only \
    this person can then consent, and the code alone opens nothing.
    单位须在五分钟内凭码申请：“yilian authorisation request --code CODE”。此后只有本人可以同意；仅凭授权码无法调阅任何内容。

    The one-time code that the person showed.
    本人出示的一次性授权码

    Ask this organisation for its members' records, instead of a person (保管单位).
    向此保管单位（而非个人）申请调阅其成员的记录

    Approvals at the custodian before its consent, 0 to 4 (审批级数).
    保管单位同意之前的审批级数，0 至 4

    A reviewer of a custodian names no person.
    保管单位的审核岗无须指定个人

    Registers a verified identity check and a consent without a request (授权).
    登记已通过的身份核验，并直接登记授权，无须事先申请

    The organisation that may read (授权单位).
    可以调阅的授权单位

    Name no records: the consent covers later ones too, whose names the reader knows.
    不指定记录：授权也涵盖此后的记录，调阅方须知道其名称

    The year of the records. (default: the last 30 years)
    记录所属年度（默认：近 30 年）

    The member to ask if this one cannot compare check codes. (default: the owner)
    本成员无法核对校验码时向谁询问（默认：保管方）

    Benefits, mappings and thresholds are lines of JSON in a file FILE.jsonl, such as {"code": \
    "310", "term": {"fromDate": 20260101, "benefit": {"tiers": [{"ratioBp": 8000}]}}}.
    待遇、对照和阈值写在 FILE.jsonl 中，每行一条 JSON，例如 {"code": "310", "term": {"fromDate": 20260101, \
    "benefit": {"tiers": [{"ratioBp": 8000}]}}}

    KIND PREFIX ORGANISATION: it speaks for the names of this kind that begin with PREFIX.
    KIND PREFIX ORGANISATION：该类记录中以 PREFIX 开头的名称由此机构负责

    Also tells members without the index key whether the check code of an invoice is right.
    同时为没有索引密钥的成员核对票据校验码

    Only check whether the contract would accept it: nothing is submitted (预演).
    预演：只检查合约是否会接受，不提交

    Shows what the contracts declare.
    显示各合约的声明

    Shows the methods, roles, steps, facts, packets and refusals of a contract.
    显示合约的方法、角色、步骤、要素、跨链报文和拒绝代码

    The contract. (default: a line for each)
    合约名称（默认：每个合约一行）

    Sends a record to another chain, as it is now.
    将记录的当前版本发送到另一条链

    Routers forward by themselves what a channel's terms release. An owner uses this command to \
    answer a query, or to replace contents that did not open there.
    通道条款允许的记录由路由器自动转发。保管方可用此命令答复查询，或替换对方无法打开的内容。

    Takes over the contents of a record from another chain.
    接收来自另一条链的记录内容

    Facts and status follow the origin by themselves. The packet's recipient adopts the \
    contents: they get this chain's keys and an owner, and the record joins a person's lists.
    要素和状态自动跟随来源链。内容由报文的接收方接收：改用本链密钥密封，指定保管方，并将记录归户。

    The packet as CHANNEL:SEQUENCE, or the record as PLACE:NUMBER.
    报文（CHANNEL:SEQUENCE）或记录（PLACE:NUMBER）

    The member who owns it here. (default: the one who adopts)
    在本链的保管方（默认：办理接收的成员）

    Record new versions of records that are on the ledger with other content.
    账本上已有但内容不同的记录，记为新版本

    Records of this kind have no new versions: end one and record another.
    此类记录没有新版本：请终止原记录，再另行记录

    Annuls a wrong record, as a governor.
    以治理成员身份注销错误的记录

    The organisations decide first: 'yilian governance propose --annul KIND/NAME'.
    须先由各机构共同决定：“yilian governance propose --annul KIND/NAME”

    KIND MEMBER REGION PURPOSE: routers forward these records of a region (0 for all) to a \
    member of the other chain. It replaces what was forwarded before; 'none' ends forwarding.
    KIND MEMBER REGION PURPOSE：路由器将某地区（0 表示全部）的此类记录转发给对方链的成员。替换原有的转发设置；“none”表示停止转发。

    Sends a sealed document or query, such as voucher.report or policy.query.
    发送密封的文件或查询，如 voucher.report、policy.query

    The type of the message.
    消息类型

    What both chains call it. A newer document replaces an older one of this key.
    两条链共用的名称。同名的新文件替换旧文件。

    Saves a notice or document that came for this member.
    保存发给本成员的通知或文件

    Write the content here.
    将内容写入此文件

    Deny uses unless one of these organisations registered the consent. (default: any)
    仅当授权由这些机构之一登记时才答复调阅（默认：任何机构）

    '{1}' lacks its place: write PLACE:NUMBER.
    “{1}”缺少地区：请写作 PLACE:NUMBER

    Single signed records that share requests, as a gateway sends them.
    合并在同一请求中发送的单独签名记录数（网关的发送方式）。
    """
}
