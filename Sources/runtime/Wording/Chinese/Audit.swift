extension Chinese {
  /// Why an audit export is refused.
  static let auditFaults = """
    the audit export is malformed in {1}
    审计导出文件的 {1} 格式有误

    the export is not signed by the key of member {1}
    导出文件不是由成员 {1} 的密钥签名的

    the signer {1} was not an active member
    签名者 {1} 当时不是有效成员

    the export is incomplete: it lacks the proof of {1}
    导出文件不完整：缺少 {1} 的证明

    log records of the export are missing, added, altered or out of order
    导出文件中的日志记录有缺失、添加、篡改或顺序错误

    the export is incomplete: its log records do not cover the period
    导出文件不完整：其日志记录未覆盖整个时段

    the export is incomplete: it lacks the header of block {1}
    导出文件不完整：缺少区块 {1} 的区块头

    an export holds at most {1} log records and 1 GiB: split the period
    一个导出文件最多容纳 {1} 条日志记录、1 GiB：请拆分时段
    """

  /// Audit exports and their reports.
  static let audit = """
    Exports who read, changed and exported what, signed and provable offline (审计).
    导出何人读取、修改、导出了什么，带签名，可离线证明（审计）

    Writes a signed export about records, a person, a member or a period.
    写出关于记录、个人、成员或时段的已签名导出文件

    Without records and without a person it exports the whole log of the period, which needs the \
    role auditor. --member, --from and --until narrow any export.
    未指定记录和个人时，导出该时段的全部日志，这需要 auditor 角色。--member、--from 和 --until 可缩小任何导出的范围。

    The records, as KIND/NAME.
    记录，写作 KIND/NAME

    A tag of the person or unit in hexadecimal, for a member without the index key.
    个人或单位的十六进制标识，供没有索引密钥的成员使用

    The first year of the person's records. (default: 29 years ago)
    此人记录的起始年份（默认：29 年前）

    The last year of the person's records. (default: in two years)
    此人记录的截止年份（默认：两年后）

    Why the export is made; it is signed with it.
    导出的用途；它随文件一并签名

    '{1}' is not a record's name: write KIND/NAME.
    “{1}”不是记录名称：请写作 KIND/NAME。

    --tag is '{1}': use 64 hexadecimal digits.
    --tag 为“{1}”：请使用 64 位十六进制数字。

    Name only one of --person, --unit and --tag.
    --person、--unit 和 --tag 只能指定一个。

    Name records, a person, or the start of a period with --from.
    请指定记录或个人，或用 --from 指定时段的起点。

    Writes a signed incident file: facts, scope and time line (网络安全事件).
    写出已签名的事件文件：事实、影响范围和时间线（网络安全事件）

    Name the suspected member with --member. The file counts the records and persons affected, \
    and shows refused calls. It needs the role auditor.
    用 --member 指定可疑成员。文件统计受影响的记录和人员，并列出被拒绝的调用。这需要 auditor 角色。

    What happened, as far as it is known.
    目前已知的事件情况

    When it was discovered, written as --from is. (default: now)
    发现时间，写法同 --from（默认：现在）

    The measures taken so far.
    目前已采取的措施

    Name the earliest time of the incident with --from.
    请用 --from 指定事件可能的最早时间。

    Checks an export offline and shows it; exit code 0 only if all of it is proven.
    离线验证并显示导出文件；全部得到证明时退出码才为 0

    The export, as 'yilian audit export' or 'incident' wrote it.
    由“yilian audit export”或“incident”写出的导出文件

    Also write the report here: as PDF if the name ends with .pdf, else as Markdown.
    同时把报告写到此处：文件名以 .pdf 结尾时为 PDF，否则为 Markdown

    Only what this member did, and decisions about it.
    只含该成员的操作，以及关于该成员的决定

    The start: a day in UTC+8 (2026-03-01), or a time (2026-03-01T08:00:00+08:00).
    起点：北京时间的某一天（2026-03-01），或某一时刻（2026-03-01T08:00:00+08:00）

    The last day, or the time before which it ends. (default: now)
    最后一天，或截止时刻（不含）（默认：现在）

    The file to write. It is confidential: only its owner may read it.
    要写出的文件。它须保密：只有其所有者可读

    --until must be later than --from.
    --until 必须晚于 --from。

    wrote {1}, {2} bytes: check it with 'yilian audit verify'
    已写出 {1}，{2} 字节：可用“yilian audit verify”验证

    only a member with the role auditor exports the log, and {1} lacks it
    只有具备 auditor 角色的成员才能导出日志，而 {1} 没有该角色

    read
    调阅

    exported
    导出

    access rights
    权限

    changed
    变更

    call refused
    调用被拒

    The signer chose the state. Nothing after height {1} is shown.
    所导出的状态由签名者选定。高度 {1} 之后的内容不在其中。

    A read is a declared opening of sealed content. Queries of unsealed facts, copies made \
    afterwards and direct access to a node's disk leave no entry.
    调阅指已登记的打开密封内容的行为。查询未密封的要素、事后复制以及直接访问节点磁盘都不会留下条目。

    Purposes, reasons and operators are what members declared.
    用途、理由和经办人均为成员自行申报。

    Reads and changes on other chains are recorded there.
    其他链上的调阅和变更记录在相应的链上。

    Refused calls are not in a record's trail. An export of a period shows them.
    被拒绝的调用不在记录的轨迹中。按时段导出可显示它们。

    The file holds the whole trails, with the entries that are not shown here.
    文件含有完整轨迹，包括此处未显示的条目。

    --report would replace the export: name another file.
    --report 会覆盖导出文件：请指定其他文件。

    That the tags are this person's is the signer's word. A member with the index key can check \
    it.
    这些标识属于此人，仅为签名者的声明。持有索引密钥的成员可以核对。

    Shown are the person's account and all records ever listed for these tags, kinds and years. \
    Records that concern nobody yet are in no list.
    所列为此人的账户，以及这些标识、种类和年份的清单中出现过的全部记录。尚未归户的记录不在任何清单中。

    The export leaves out these kinds: {1}.
    本次导出未包含以下种类：{1}。

    The file holds the period's log of all members, to prove that none of this member's entries \
    is missing.
    为证明该成员的条目没有遗漏，文件含有该时段所有成员的日志。

    The operator adds what the ledger cannot know: grade, cause, damage, and evidence from hosts \
    and networks.
    账本无法得知的内容由运营者补充：事件级别、原因、损失，以及主机和网络上的证据。

    Export
    导出文件

    Scope
    范围

    Incident, as the signer declares it
    事件情况（签名者申报）

    what happened
    事件情况

    discovered
    发现时间

    measures taken
    已采取的措施

    Affected by the time line
    时间线涉及的对象

    persons and units
    个人和单位

    records that concern nobody yet
    尚未归户的记录

    Entries by member
    各成员的条目数

    Records by kind
    各种类的记录数

    What this does not prove
    本报告不能证明的事项

    Audit report
    审计报告

    Incident report
    事件报告

    This report proves nothing by itself. 'yilian audit verify' checks export {1}
    本报告自身不构成证明。请用“yilian audit verify”验证导出文件 {1}

    {1} entries; within the scope none is missing, added or altered
    {1} 个条目；范围之内无缺失、添加或篡改

    up to
    截至

    signed by
    签名者

    digest
    摘要

    record
    记录

    tag
    归户标识

    lists
    清单

    source
    来源

    the operation log
    操作日志

    only member
    仅限成员

    only from
    起始时间

    only before
    截止时间（不含）

    {1}, authorisation {2}
    {1}，授权 {2}

    Time line
    时间线

    Time line: the first {1} entries; --json shows all
    时间线：前 {1} 个条目；--json 显示全部

    ACTION
    行为

    ASSET
    对象

    WHY
    事由
    """
}
