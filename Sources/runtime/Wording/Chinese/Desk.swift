extension Chinese {
  /// The desk, its projection and its layout files.
  static let desk = """
    {1} is up at {2}: log in as admin with {3}/first-password
    {1} 已在 {2} 运行：请以 admin 登录，密码在 {3}/first-password

    Members who get a desk, with commas, or none. (default: the first three who issue or reimburse)
    配备工作台的成员，以逗号分隔，或写 none。（默认：前三个开票或报销的成员）

    Gives a member's systems plain JSON, and its people a workbench in the browser.
    为成员的系统提供 JSON 接口，为其人员提供浏览器工作台。

    The desk's home: the folder with its desk.json.
    工作台的主目录：desk.json 所在的文件夹。

    Creates the home of a desk for a member of a running chain.
    为运行中的链的成员创建工作台主目录。

    Address of a node. Repeat it for others.
    节点地址。可重复指定多个。

    The member's key file.
    成员的密钥文件。

    The port at which the desk listens.
    工作台监听的端口。

    Runs the desk of a home folder in the foreground.
    在前台运行主目录中的工作台。

    another desk runs there
    已有工作台在此运行

    Says which people and programs may use the desk, also while it runs.
    管理可以使用工作台的人员和程序，运行期间也可更改。

    Adds or replaces an operator, and prints the new password or token.
    添加或替换经办人，并输出新的密码或令牌。

    A staff number or a post, not a person's name.
    工号或岗位，不要写姓名。

    With commas: reader, clerk, opener, keeper, manager, and roles of the chain.
    以逗号分隔：reader、clerk、opener、keeper、manager 及链上角色。

    It is a program, which sends a token and does not log in.
    这是程序：发送令牌，无需登录。

    --roles takes {1}.
    --roles 可取 {1}。

    Removes an operator, and ends the operator's sessions.
    删除经办人，并结束其会话。

    Lists the operators with their roles.
    列出经办人及其角色。

    a line that was sent names no 'files': send the files themselves
    上传的行不能含“files”：请直接上传文件

    no trail is that long
    轨迹不可能这么长

    the record's owner has not answered yet: retry with the same Idempotency-Key
    记录的保管方尚未答复：请用同一个 Idempotency-Key 重试

    codes of this chain begin {1}
    本链的授权码以 {1} 开头

    a consent names 1 to 64 records of the person: ask for other days, or give a list
    一次授权包含本人的 1 至 64 条记录：请申请其他日期，或给出清单

    give a whole number from {1} to {2}
    请给出 {1} 至 {2} 的整数

    a webhook has an HTTP address, and kinds from {1}
    回调须有 HTTP 地址，种类可取 {1}

    this key was used for another request: choose a new one
    此幂等键已用于其他请求：请换一个

    /v1/openapi.json lists what the desk answers
    工作台的接口见 /v1/openapi.json

    a key has at most 128 characters of ASCII, and no blanks
    编号最多 128 个 ASCII 字符，不含空格

    log in with your name and password, or send a program's token as a bearer
    请用工号和密码登录，或以 Bearer 方式发送程序令牌

    send it again after a moment
    请过一会儿再发送

    the desk's administrator finds the reason in its log
    工作台管理员可在日志中查到原因

    choose from {1}
    请从 {1} 中选择

    no node has a current answer, see /v1/network: retry with the same Idempotency-Key
    没有节点能给出最新答复，见 /v1/network：请用同一个 Idempotency-Key 重试

    give it once, percent-encoded as UTF-8
    请只给一次，按 UTF-8 作百分号编码

    send a JSON object whose numbers are whole
    请发送 JSON 对象，其中的数字须为整数

    give a text that is not empty
    请填写，不能为空

    this takes an operator with the role {1}
    须由具有 {1} 角色的经办人办理

    give a list
    请给出列表

    leave it out; known here: {1}
    请去掉它；此处可用：{1}

    give hexadecimal digits
    请给出十六进制数字

    give a value of type {1}
    请给出 {1} 类型的值

    send at most {1} files or lines, of {2} bytes together
    最多发送 {1} 个文件或行，合计不超过 {2} 字节

    this file is about no record of this kind: 'yilian read' says what it is
    此文件不是这类记录：“yilian read”可说明它是什么

    this list is too long for one answer: use 'yilian KIND list'
    清单太长，无法一次答复：请使用“yilian KIND list”

    name a port from 1 to 65535, and at least one node
    请指定 1 至 65535 的端口和至少一个节点

    name both tlsCertificate and tlsKey: only on loopback a desk answers without HTTPS
    请同时指定 tlsCertificate 和 tlsKey：工作台只在本机回环地址上可以不用 HTTPS

    a name has 1 to 32 letters, digits, dashes or underscores
    名称由 1 至 32 个字母、数字、连字符或下划线组成

    records of kind '{1}' have no layout file
    “{1}”类记录没有版式文件

    the main file cannot be read as '{1}': download the original instead
    主文件无法按“{1}”读取：请改为下载原件

    the style {1} cannot be read: check its path and its JSON
    无法读取样式 {1}：请检查其路径和 JSON 格式

    in the style {1}, '{2}' is missing, unknown or out of range
    样式 {1} 中的“{2}”缺失、未知或超出范围

    {1} is no TrueType font: install fonts-lxgw-wenkai, or correct the style
    {1} 不是 TrueType 字体：请安装 fonts-lxgw-wenkai，或更正样式

    the record is too large for a layout file: download the originals instead
    记录过大，无法生成版式文件：请改为下载原件

    the OFD file could not be packed: check the free memory and retry
    无法打包 OFD 文件：请检查可用内存后重试

    the projection {1} cannot be opened: check folder and rights
    无法打开查询库 {1}：请检查目录和权限

    no connection to PostgreSQL: check server, database, user and password
    无法连接 PostgreSQL：请检查服务器、数据库、用户名和密码

    the projection belongs to another chain or member: use another database
    该查询库属于其他链或成员：请使用另一个数据库

    '{1}' does not fit the tables of the projection
    “{1}”与查询库的表结构不符

    the log position is too large for the projection
    日志位置超出查询库的范围

    the search takes too long: use a few precise conditions
    查询耗时过长：请使用少量精确的条件

    the database of the projection failed: {1}
    查询库的数据库出错：{1}

    it reported records that it does not prove
    它通告了无法证明的记录

    send the file itself as the body, not a form
    请把文件本身作为请求体发送，不要用表单

    a node refused without proof: retry, and read the record before you use a new key
    节点拒绝了但没有证明：请重试；换用新的幂等键之前先查看记录

    the documents of one package exceed 256 MiB: divide it
    一个封装包的文档超过 256 MiB：请拆分

    its facts are too long: keep details in a file
    要素太长：请把明细放在文件中

    this desk keeps no texts of this kind: see rules.index
    此工作台不保存这一类的全文：见 rules.index

    give it as GET /v1/rules shows it
    请按 GET /v1/rules 所示的形式填写

    give a day as yyyymmdd
    日期请写作 yyyymmdd

    nothing waits for you under this id: read the list again
    此编号下没有等您的事：请重新读取列表

    decide on what waits in the workbench
    请在工作台处理待办事项

    this desk has no key that votes: name a readable governorKey in desk.json
    此工作台没有表决密钥：请在 desk.json 中指定可读的 governorKey

    the ledger has this record for another person: check the identity number
    账本中这条记录属于另一个人：请核对身份证号

    use a key that POST /v1/persons gave
    请使用 POST /v1/persons 给出的编号

    write it as INSTITUTION:INSURANCE:yyyymmdd
    请写成 INSTITUTION:INSURANCE:yyyymmdd
    """
}
