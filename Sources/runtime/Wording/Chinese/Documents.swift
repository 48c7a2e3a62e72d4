extension Chinese {
  /// What is wrong with files of the field.
  static let documents = """
    the invoice
    该票据

    The file is an accounting form of another kind: {1}.
    该文件是其他种类的电子凭证会计数据：{1}。

    Give the form of a fiscal e-invoice (efi).
    请给出财政电子票据（efi）的会计数据。

    The accounting document {1} debits {2} and credits {3}.
    会计凭证 {1} 借方合计 {2}，贷方合计 {3}。

    Correct its entries: what is debited must be credited.
    请更正分录：借贷必须相等。

    {1} is neither debit nor credit: “{2}”.
    {1} 既不是借方也不是贷方：“{2}”。

    Write 借方 or 贷方.
    请填写借方或贷方。

    it cannot be read again
    无法再次读取

    the posting
    该入账

    the accounting document {1}
    会计凭证 {1}

    the new posting
    新的入账

    The file is no accounting form of a fiscal e-invoice.
    该文件不是财政电子票据的会计数据。

    Give the invoice's XBRL file, or the invoice itself.
    请给出该票据的 XBRL 文件，或票据本身。

    the package
    该封装包

    not checked: its algorithm is not known
    未检查：其算法未知

    {1} is no time for which files are kept: “{2}”.
    {1} 不是保管期限：“{2}”。

    Write 永久, 30年 or 10年, or their codes Y, D30 and D10.
    请填写永久、30年或10年，或其代码 Y、D30、D10。

    {1} is no digest: “{2}”.
    {1} 不是摘要值：“{2}”。

    Write the algorithm and hexadecimal digits, such as SHA-256:934f….
    请填写算法和十六进制数字，例如 SHA-256:934f…。

    no folder has this name
    没有该名称的目录

    column {1}
    第 {1} 列

    The {1} is cut or damaged: {2}.
    {1} 不完整或已损坏：{2}。

    Fetch the file again from where it was issued.
    请从开具方重新获取该文件。

    The {1} needs a password.
    {1} 需要密码。

    Open it, and save it without the password.
    请打开后另存为不带密码的文件。

    The {1} has {2}; at most {3} is read.
    {1} 有 {2}；最多读取 {3}。

    Check where the file comes from: it may be made to fill memory or disk.
    请核实文件来源：它可能被用来耗尽内存或磁盘。

    more than {1} containers
    超过 {1} 层容器

    {1} is inside more than {2} other containers.
    {1} 位于超过 {2} 层的容器中。

    Unpack the outer ones first.
    请先解开外层容器。

    The {1} names a file outside of it: “{2}”.
    {1} 中出现了指向其外部的文件名：“{2}”。

    Do not trust where the file comes from.
    请勿信任该文件的来源。

    The {1} has a script, which no invoice needs.
    {1} 中含有票据不需要的脚本。

    Do not trust where the file comes from; ask the issuer for it again.
    请勿信任该文件的来源；请向开具方重新索取。

    not found on PATH
    在 PATH 中未找到

    The program {1} is missing, which reads this kind of file.
    缺少读取此类文件所需的程序 {1}。

    Install the package {1}.
    请安装软件包 {1}。

    {1} could not read the file: {2}.
    {1} 无法读取该文件：{2}。

    Fetch the file again, or ask its issuer for another.
    请重新获取该文件，或向开具方索取另一份。

    The file is no e-invoice, but {1}.
    该文件不是电子票据，而是{1}。

    Leave it out, or convert it to XML, OFD, PDF or ZIP.
    请将其排除，或转换为 XML、OFD、PDF 或 ZIP。

    document of an old office program
    旧版办公软件的文档

    The file cannot be read: {1}.
    无法读取该文件：{1}。

    Check that the file is there and that you may read it.
    请检查文件是否存在，以及是否有读取权限。

    the archive has changed
    压缩包已改变

    the sandbox
    沙箱

    it needed more time or memory than a file may cost
    所需时间或内存超过单个文件的允许范围

    it ended with {1}
    以 {1} 结束

    entry {1} cannot be found
    找不到条目 {1}

    “{1}” cannot be unpacked
    无法解压“{1}”

    more than {1} bytes in “{2}”
    “{2}”中超过 {1} 字节

    “{1}” has other bytes than it should
    “{1}”的字节与应有内容不符

    error {1}
    错误 {1}

    1 to 64 letters, digits and signs of ASCII without spaces
    1 至 64 个 ASCII 字母、数字和符号，不含空格

    read as {1}
    读作 {1}

    {1} is neither yes nor no: “{2}”.
    {1} 既不是“是”也不是“否”：“{2}”。

    Write 1 for yes or 0 for no.
    “是”请填写 1，“否”请填写 0。

    two fields have the name {1}
    两个字段使用了同一名称 {1}

    yes
    是

    no
    否

    {1}, like others in this column
    {1}，与该列其他值相同

    {1} is {2}, but {3} make {4}.
    {1} 为 {2}，而{3}合计为 {4}。

    Ask who issued the file for a corrected one, or fetch it again.
    请向开具方索取更正后的文件，或重新获取。

    a name of its own
    自己的名称

    yyyy, MM and dd with marks between
    yyyy、MM 和 dd，中间用符号分隔

    The dialect's key “{1}” is not known{2}
    方言中的键“{1}”未知{2}

    or has no use as “{1}”.
    ，或不能用作“{1}”。

    Use {1}.
    请使用 {1}。

    The file is no medical e-invoice, but {1}.
    该文件不是医疗收费电子票据，而是{1}。

    The file has no known element of an e-invoice; its first ones are: {1}.
    该文件中没有已知的电子票据元素；开头的元素为：{1}。

    Check the file, or describe these elements in a dialect.
    请检查该文件，或在方言文件中描述这些元素。

    The file has more than one invoice: at {1}.
    该文件包含多张票据：位于 {1}。

    Save each invoice as a file of its own: who may read one must not see the others.
    请将每张票据另存为单独的文件：可阅读其中一张的人不应看到其他票据。

    {1} is no known type of payer: “{2}”.
    {1} 不是已知的交款人类型：“{2}”。

    Write one of: {1}.
    请使用以下之一：{1}。

    {1} belongs to the item “{2}”, which the invoice lacks.
    {1} 属于项目“{2}”，而票据中没有该项目。

    Ask the issuer for an invoice that has this item.
    请向开票单位索取含有该项目的票据。

    Ask the issuer which amount is right, and for an invoice with sums that agree.
    请向开票单位确认正确的金额，并索取合计一致的票据。

    {1} is {2}, but {3} names an invoice that this one reverses.
    {1} 为 {2}，而 {3} 给出了被冲销的票据。

    Ask the issuer whether it is a red invoice, whose amounts are negative.
    请向开票单位确认是否为红票；红票金额为负数。

    {1} is {2}, but {3} names no invoice that this one reverses.
    {1} 为 {2}，而 {3} 没有给出被冲销的票据。

    Ask the issuer for a red invoice that names the invoice it reverses.
    请向开票单位索取注明被冲销票据的红票。

    the file says who paid {1} of it, not the rest
    文件说明了其中 {1} 由谁支付，但没有说明其余部分

    the {1} lines of its breakdown
    {1} 行明细

    its breakdown makes {1}, rounded at the sum
    按明细计算为 {1}，在合计时四舍五入

    1 to {1} letters A–Z, a–z or digits
    1 至 {1} 个字母（A–Z、a–z）或数字

    read as nothing, since it is no whole number
    不是整数，按无内容读取

    at most {1} bytes without control characters
    最多 {1} 字节，不含控制字符

    the six digits of an area
    六位行政区划代码

    belongs to {1}, as {2}
    归入 {1}，因为{2}

    not read, since it is no number
    不是数字，未读取

    a file of no known form
    未知格式的文件

    a ZIP archive inside another file
    位于另一文件中的 ZIP 压缩包

    {1} without data
    {1}（无数据）

    the print of a tax invoice
    税务发票的版式文件

    Use it as a tax invoice.
    请作为税务发票使用。

    a document in which no code and number of an e-invoice were found
    未找到电子票据代码和号码的文档

    the accounting form of {1} {2}
    {1} {2} 的电子凭证会计数据

    Record the invoice itself first.
    请先将票据本身上链。

    Use it as a tax invoice; only medical e-invoices are recorded here.
    请作为税务发票使用；此处只记录医疗收费电子票据。

    the codes are swapped
    编码互换

    its name says
    其名称表明

    accounting form
    电子凭证会计数据

    a fiscal e-invoice of another kind ({1}): {2}
    其他种类的财政电子票据（{1}）：{2}

    Leave it out; only medical e-invoices are recorded here.
    请将其排除；此处只记录医疗收费电子票据。

    sold by {1}
    销售方为 {1}

    a tax invoice (数电票) {1}
    数电票 {1}

    the payments of the batch
    该批次的付款

    comes twice, counted once
    出现两次，只计一次

    the batch
    该批次

    its payments
    其付款

    the payments
    各笔付款

    its first line
    其第一行

    {1} is no known status of a payment: “{2}”.
    {1} 不是已知的付款状态：“{2}”。

    Ask the bank what the code means; nothing was taken as paid.
    请向银行确认该代码的含义；没有任何款项计为已付。

    The file is {1}.
    该文件是{1}。

    Give the data itself: XML, JSON, text with tabs, OFD, PDF or ZIP.
    请给出数据文件：XML、JSON、制表符分隔的文本、OFD、PDF 或 ZIP。

    no elements
    没有元素

    The file is of no known kind{1}
    该文件的种类未知{1}

    ; its first elements are: {1}.
    ；开头的元素为：{1}。

    See docs/guides/formats.md for what is read.
    可读取的文件见 docs/guides/formats.md。

    print of an e-invoice
    电子票据的版式文件

    settlement list
    结算清单

    settlement voucher
    结算凭证

    result of a reconciliation
    对账结果

    settlements to reconcile
    待对账的结算

    page of a catalogue
    目录的一页

    accounting form of an e-invoice
    电子票据的会计数据

    archive package
    档案封装包

    files for an archive
    移交档案的文件

    payments with the bank's answer
    附银行回盘结果的付款

    payments for a bank
    提交银行的付款

    a web page
    网页

    the settlement's total is {1}
    该结算的总额为 {1}

    not settled: the patient paid it all
    未经结算：由患者全额支付

    a text that holds JSON, read as its content
    内含 JSON 的文本，按其内容读取

    The file is a reply that reports a failure: “{1}”.
    该文件是报告失败的应答：“{1}”。

    no reason
    没有原因

    Correct what the platform names, and send the request again.
    请按平台指出的问题更正后重新发送请求。

    The file is a message of the national interface, {1}, whose content is not read.
    该文件是国家接口 {1} 的报文，此处不读取其内容。

    Give a settlement, a settlement list, a reconciliation, a voucher or a catalogue.
    请给出结算、结算清单、对账、凭证或目录文件。

    The file is a reply that names another file: “{1}”.
    该文件是指向另一文件的应答：“{1}”。

    Fetch that file with call 9102, and read it.
    请用接口 9102 获取该文件后读取。

    The file has {1} messages: {2} occurs as often.
    该文件包含 {1} 条报文：{2} 出现了同样多次。

    Save each as a file of its own.
    请将每条报文另存为单独的文件。

    {1} is no time in care: “{2}”.
    {1} 不是住院时长：“{2}”。

    Write days, hours and minutes, such as 0/13/24.
    请填写天、小时和分钟，例如 0/13/24。

    byte {1} is no {2}
    第 {1} 字节不是 {2}

    Line {1} has {2} cells; the other rows have {3}.
    第 {1} 行有 {2} 个单元格；其他行有 {3} 个。

    Put quotes around cells that have “{1}” in them, or save with tabs.
    请给含有“{1}”的单元格加引号，或保存为制表符分隔的文件。

    separates them, as in a spreadsheet's file
    用作分隔符，与电子表格保存的文件相同

    read as a title
    读作标题

    a sum of other rows, left out
    其他行的合计，未计入

    a remark, left out
    备注，未计入

    later than the day of reading
    晚于读取当日

    earlier than {1}, which is {2}
    早于 {1}（{2}）

    all of its digits: a spreadsheet has shortened it
    全部数字：电子表格已将其缩短

    The file is a table with {1} columns, as call {2} has them, but with other values. {3}
    该文件是有 {1} 列的表格，列数与接口 {2} 相同，但其值不符。{3}

    {1} If it is another table, name its columns in the first row.
    {1}如果是其他表格，请在第一行注明各列名称。

    The print has no clear {1}: no value beside the title, and not exactly one that looks like it.
    该版式文件中没有明确的{1}：标题旁没有对应的值，形式相符的值也不是恰好一个。

    Give the invoice's XML or OFD, or a picture that shows its QR code.
    请给出该票据的 XML 或 OFD，或显示其二维码的图片。

    Fetch the file again; programs for spreadsheets change such files.
    请重新获取该文件；电子表格程序会改动此类文件。

    a part of a row
    行的一部分

    The file ends in the middle of the row on line {1}.
    该文件在第 {1} 行的中间结束。

    Fetch the file again from where it was issued; its end is missing.
    文件缺少结尾部分，请向开具方重新获取。

    it does not begin with <
    开头不是 <

    The file has {1} bytes; at most {2} are read.
    该文件有 {1} 字节；最多读取 {2} 字节。

    Check that the file is what you mean; no such document is so large.
    请检查文件是否正确；此类文件不会这么大。

    The file ends after {1} bytes, in the middle of its text.
    文件不完整：内容在第 {1} 字节处中断。

    The file is no well-formed {1} at line {2}, column {3}: {4}.
    该文件不是格式良好的 {1}：第 {2} 行，第 {3} 列：{4}。

    Fetch the file again, or ask its issuer for a well-formed one.
    请重新获取该文件，或向开具方索取格式良好的文件。

    The file is neither UTF-8 nor GB18030: {1}{2}
    该文件既不是 UTF-8 也不是 GB18030：{1}{2}

    ; it declares {1}.
    ；其声明为 {1}。

    Fetch the file again, or convert it to UTF-8.
    请重新获取该文件，或将其转换为 UTF-8。

    The file has a document type declaration at byte {1}.
    该文件在第 {1} 字节处有文档类型声明。

    Remove the <!DOCTYPE …> declaration; do not trust where it came from.
    请删除 <!DOCTYPE …> 声明；请勿信任该文件的来源。

    The file uses the entity “{1}”.
    该文件使用了实体“{1}”。

    Write the text itself in its place; only amp, lt, gt, quot and apos are allowed.
    请直接写入文本；只允许 amp、lt、gt、quot 和 apos。

    external reference
    外部引用

    The file has {1}, which may refer to other files.
    该文件中有 {1}，可能引用其他文件。

    Remove the processing instruction or inclusion.
    请删除该处理指令或引用。

    deeper than {1} elements
    超过 {1} 层元素

    The element {1} is nested deeper than {2} elements.
    元素 {1} 的嵌套超过 {2} 层。

    Check that the file is what you mean; no such document is nested so deeply.
    请检查文件是否正确；此类文件不会嵌套这么深。

    more than {1}
    超过 {1}

    The file has more than {1} elements and attributes.
    该文件的元素和属性超过 {1} 个。

    Check that the file is one document and not a batch.
    请检查该文件是否为单个文档，而不是批量文件。

    An element of the file has more than {1} attributes.
    该文件中某个元素的属性超过 {1} 个。

    Check that the file is what you mean; no such document has so many attributes.
    请检查文件是否正确；此类文件不会有这么多属性。

    The name {1} has {2} bytes; at most {3} are read.
    名称 {1} 有 {2} 字节；最多读取 {3} 字节。

    Check that the file is what you mean; no such document has so long names.
    请检查文件是否正确；此类文件不会有这么长的名称。

    The file has no {1}: nothing at {2}.
    该文件中没有 {1}：{2} 处无内容。

    Ask the issuer for a file that has it.
    请向开具方索取含有该内容的文件。

    The file has two different values of {1}: “{2}” at {3} and “{4}” at {5}.
    该文件中 {1} 有两个不同的值：{3} 处为“{2}”，{5} 处为“{4}”。

    Ask the issuer which one is right, and for a file that has it once.
    请向开具方确认正确的值，并索取只含一个值的文件。

    elements inside
    内含元素

    {1} has elements inside where a text belongs.
    {1} 应为文本，却包含其他元素。

    Ask the issuer for a file with a text there.
    请向开具方索取该处为文本的文件。

    {1} has {2} bytes; at most {3} are read.
    {1} 有 {2} 字节；最多读取 {3} 字节。

    Shorten it to at most {1} bytes of UTF-8.
    请缩短到 {1} 字节以内（UTF-8）。

    {1} is no clear amount in yuan: “{2}”.
    {1} 不是明确的金额（元）：“{2}”。

    Write yuan with at most two decimals, such as 1234.50.
    请以元为单位填写，最多两位小数，例如 1234.50。

    {1} is no decimal number: “{2}”.
    {1} 不是十进制数：“{2}”。

    Write digits, with a point before decimals, such as 2 or 0.5.
    请填写数字，小数点用“.”，例如 2 或 0.5。

    {1} is no clear day of the calendar: “{2}”.
    {1} 不是明确的日期：“{2}”。

    Write the day as yyyyMMdd or yyyy-MM-dd.
    请按 yyyyMMdd 或 yyyy-MM-dd 填写日期。

    {1} is no code: “{2}”.
    {1} 不是代码：“{2}”。

    Write {1}.
    请填写 {1}。

    unknown error
    未知错误

    more follows its end
    结尾之后还有内容

    a key is missing
    缺少键

    a colon is missing
    缺少冒号

    } is missing
    缺少 }

    ] is missing
    缺少 ]

    a value is missing
    缺少值

    an unknown escape
    未知的转义

    the bytes are {1}
    其字节为 {1}

    byte {1} is no UTF-8
    第 {1} 字节不是 UTF-8

    that encoding is not read
    不支持该编码

    this host cannot read it
    本机无法读取该编码

    read as nothing
    按无内容读取

    the processing instruction “{1}”
    处理指令“{1}”

    it has a node of an unexpected kind
    含有意外类型的节点

    it cannot be read
    无法读取

    the inclusion element “{1}”
    引用元素“{1}”

    (1 note: see --json)
    （1 条提示：见 --json）

    A file of XML or JSON, or an OFD or PDF file that has one.
    XML 或 JSON 文件，或内含此类文件的 OFD、PDF 文件。

    a character was lost when the file was written
    写文件时丢失了一个字符

    a file without a text that a dialect matches
    其中没有任何方言能匹配文本的文件

    one with a fault ({1})
    有错误的文件（{1}）

    The file is no medical e-invoice, but of another kind: {1}.
    该文件不是医疗电子票据，而是另一种文件：{1}。

    `yilian read` shows what it says.
    用 `yilian read` 可查看其内容。

    the row on line {1}
    第 {1} 行的记录

    each byte was written as a character; the bytes are {1}
    每个字节被当作一个字符写入；原字节为 {1}

    {1} is {2}: the amounts are not in yuan.
    {1} 为 {2}：金额不是人民币。

    Ask the issuer for an invoice in yuan.
    请向开票单位索取以人民币开具的票据。
    """
}
