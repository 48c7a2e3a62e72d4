extension Chinese {
  /// Configuration, certificates, versions and traces.
  static let operation = """
    line {1}: this is not JSON: check commas, quotes and brackets here and in the line above
    第 {1} 行：不是有效的 JSON：请检查本行和上一行的逗号、引号和括号

    line {1}: there is no field '{2}': write '{3}'
    第 {1} 行：没有字段“{2}”：请写作“{3}”

    line {1}: there is no field '{2}': correct its name, or remove it
    第 {1} 行：没有字段“{2}”：请改正名称或将其删除

    line {1}: '{2}' is given twice: remove one
    第 {1} 行：“{2}”出现了两次：请删除其中一个

    line {1}: the value of '{2}' has the wrong type: write text in quotes, whole numbers without, \
    and lists in brackets
    第 {1} 行：“{2}”的值类型不对：文本加引号，整数不加引号，列表加方括号

    cannot use {1} for HTTPS: {2}
    无法将 {1} 用于 HTTPS：{2}

    it is no readable PEM certificate
    它不是可读取的 PEM 证书

    {1} belongs to user {2}: start its service, or run as that user.
    {1} 属于用户 {2}：请启动其服务，或以该用户身份运行。

    the node's user may not read it, or it does not exist
    节点的用户无权读取它，或它不存在

    it is no readable PEM key without a passphrase
    它不是可读取且无口令的 PEM 私钥

    it is not the key of {1}
    它不是 {1} 的私钥

    its certificate has expired or is of an unknown authority: name a private authority with \
    --ca-file or SSL_CERT_FILE
    其证书已过期或由未知机构签发：请用 --ca-file 或 SSL_CERT_FILE 指定私有证书机构

    its certificate names another host
    其证书中的主机名不符

    the file that SSL_CERT_FILE names does not exist
    SSL_CERT_FILE 指定的文件不存在

    the operators' listener cannot be served: {1}
    无法提供运维监听服务：{1}

    the certificate has expired: replace it and send SIGHUP
    证书已过期：请更换证书并发送 SIGHUP

    the certificate expires within {1} days: replace it and send SIGHUP
    证书将在 {1} 天内过期：请更换证书并发送 SIGHUP

    mixed network (version/rules): this node has {1}, {2}
    网络中版本不一致（程序版本/规则版本）：本节点为 {1}，{2}

    Checks a node's configuration, key and certificate, also while it runs.
    检查节点的配置、密钥和证书，节点运行时也可使用。

    PEM file of the authorities that sign the nodes' certificates (with --node).
    签发节点证书的证书机构的 PEM 文件（与 --node 同用）。

    OTEL_EXPORTER_OTLP_ENDPOINT is '{1}': use http://HOST:4318.
    OTEL_EXPORTER_OTLP_ENDPOINT 为“{1}”：请使用 http://HOST:4318。

    OTEL_TRACES_SAMPLER_ARG is '{1}': use a number from 0 to 1.
    OTEL_TRACES_SAMPLER_ARG 为“{1}”：请使用 0 到 1 之间的数。
    """
}
