# Alerts for nodes, routers and desks. scripts/generate-reference lists them in docs/reference.
# critical: wake somebody. warning: see to it on the next working day.
groups:
  - name: yilian-chain
    rules:
      - record: instance:yilian_validators_voting:sum
        expr: sum without (validator) (yilian_validator_voting)

      - alert: YilianDown
        expr: up{job=~"yilian-.*"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} at {{ $labels.instance }} does not answer"
          summary_zh: "{{ $labels.instance }} 上的 {{ $labels.job }} 无响应"
          description: "A node, router or desk has not answered for 1 minute."
          description_zh: "节点、路由或工作台已有 1 分钟无响应。"
          remedy: "Read its last log lines: they name the cause. Start it again. If it runs, check the firewall."
          remedy_zh: "从最后几行日志查明原因后启动服务；服务仍在运行则检查防火墙。"

      - alert: YilianNoProgress
        expr: yilian_block_age_seconds > 3 * yilian_heartbeat_seconds + 30
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has had no new block for {{ $value | humanizeDuration }}"
          summary_zh: "{{ $labels.instance }} 已有 {{ $value | humanizeDuration }} 没有新区块"
          description: "No block has come for three heartbeats and a minute."
          description_zh: "已超过三个心跳周期加 1 分钟没有新区块。"
          remedy: "If other nodes advance, check this node's links. If none does, `--why` names the validators whose votes are missing: call their administrators."
          remedy_zh: "其他节点正常出块时检查本机连接，否则联系 `--why` 所列未投票节点的运维人员。"

      - alert: YilianQuorumLost
        expr: instance:yilian_validators_voting:sum < yilian_quorum
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} hears {{ $value }} validators, which is no quorum"
          summary_zh: "{{ $labels.instance }} 只收到 {{ $value }} 个共识节点的投票，不足法定人数"
          description: "Fewer validators than a quorum have voted for 30 s, as seen by this node. Nothing is recorded through it."
          description_zh: "本节点已有 30 秒收不到法定票数，无法通过它上链。"
          remedy: "Check this machine's network first, then bring back the validators that `--why` names. The chain resumes by itself and loses nothing."
          remedy_zh: "先检查本机网络，再恢复 `--why` 所列节点。链会自动继续，数据不会丢失。"

      - alert: YilianQuorumInDanger
        expr: instance:yilian_validators_voting:sum == yilian_quorum < yilian_validators
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} hears {{ $value }} validators: one more failure stops the chain"
          summary_zh: "{{ $labels.instance }} 只收到 {{ $value }} 个共识节点的投票：再有一个故障，链即停止"
          description: "Exactly a quorum has voted for 5 minutes: one more failure stops the chain."
          description_zh: "投票节点恰好达到法定票数已有 5 分钟，再有一个故障，链就会停止。"
          remedy: "Bring back the missing validator. Tell all administrators to postpone restarts and upgrades."
          remedy_zh: "恢复缺席的节点，通知各方暂缓重启和升级。"

      # Half of the nodes must say so: one that is cut off hears nobody.
      - alert: YilianValidatorNotVoting
        expr: >-
          avg by (chain, validator)
          (yilian_validator_voting * on (job, instance) group_left (chain) yilian_node_info) <= 0.5
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "validator {{ $labels.validator }} of chain {{ $labels.chain }} does not vote"
          summary_zh: "链 {{ $labels.chain }} 的共识节点 {{ $labels.validator }} 未投票"
          description: "The named validator has been unlinked, or silent for over 16 views, for 2 minutes. At least half of the scraped nodes say so."
          description_zh: "至少半数被监控节点报告：该共识节点断连或超过 16 个视图未投票，已持续 2 分钟。"
          remedy: "Ask its administrator for its `--why`. After lost data it votes again by itself, once that is safe."
          remedy_zh: "请其运维人员提供 `--why` 的输出。丢失过数据的节点会在确认安全后自动恢复投票。"

      - alert: YilianValidatorLied
        expr: increase(yilian_evidence_total[1h]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has proof that a validator contradicted itself"
          summary_zh: "{{ $labels.instance }} 持有某共识节点自相矛盾的证据"
          description: "Within the last hour a validator signed two conflicting messages."
          description_zh: "最近 1 小时内，某共识节点签署了相互矛盾的消息。"
          remedy: "The log names the signer. Its key is stolen or in use twice, or its machine was reset. Keep all logs, and replace its key or remove it by a governance decision."
          remedy_zh: "日志会指明签名者：其密钥被盗、被重复使用，或主机被回滚。保全所有日志，通过决议更换其密钥（维护手册第 4.3 节）或移除该节点。"

      - alert: YilianKeyShared
        expr: yilian_own_key_shared > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "another process uses the key of {{ $labels.instance }}"
          summary_zh: "另一个进程在使用 {{ $labels.instance }} 的密钥"
          description: "Peers have seen another process with this node's key for 1 minute."
          description_zh: "其他节点发现另有进程在使用本节点的密钥，已持续 1 分钟。"
          remedy: "Stop the standby or the copy. If you know of none, the key is stolen: replace it."
          remedy_zh: "停止备机或副本；找不到副本则按密钥泄露处理。"

      - alert: YilianMixedVersions
        expr: yilian_peers_of_other_version > 0
        for: 6h
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} peers of {{ $labels.instance }} run another version"
          summary_zh: "{{ $labels.instance }} 有 {{ $value }} 个对等节点运行其他版本"
          description: "Linked nodes have run different programs for 6 hours."
          description_zh: "相连节点的程序版本不一致，已持续 6 小时。"
          remedy: "Finish the upgrade: `--why` names the nodes. Do not activate a new protocol version before that."
          remedy_zh: "完成 `--why` 所列节点的升级。此前不要启用新版规则。"

  - name: yilian-machine
    rules:
      # Writing ends at 1 GiB. A trend needs some hours, or each compaction would look like one.
      - record: instance:yilian_disk_left:days
        expr: >-
          (yilian_disk_free_bytes - 2 ^ 30) / (-deriv(yilian_disk_free_bytes[1d]) > 0) / 86400
          and yilian_disk_free_bytes offset 3h

      # Buying a disk takes months. A week's trend evens out the days of the week.
      - alert: YilianDiskOutgrown
        expr: >-
          (yilian_disk_free_bytes - 2 ^ 30) / (-deriv(yilian_disk_free_bytes[7d]) > 0) / 86400 < 120
          and yilian_disk_free_bytes offset 2d
          unless instance:yilian_disk_left:days < 14
        for: 6h
        labels: {severity: warning}
        annotations:
          summary: "the ledger outgrows the disk of {{ $labels.instance }} in {{ $value | printf \"%.0f\" }} days"
          summary_zh: "{{ $labels.instance }} 的磁盘将在 {{ $value | printf \"%.0f\" }} 天后容纳不下账本"
          description: "At the pace of the last week, the disk will be too full to write within 120 days. The trend needs 2 days of samples."
          description_zh: "按最近一周的增速，120 天内将无法写入。预测需要 2 天的采样。"
          remedy: "Order a larger disk for every node, or move old blocks with `yilian node archive`."
          remedy_zh: "为每个节点采购更大的磁盘，或用 `yilian node archive` 迁出旧区块。"

      - alert: YilianDiskFills
        expr: instance:yilian_disk_left:days < 14
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} is full in {{ $value | printf \"%.1f\" }} days"
          summary_zh: "{{ $labels.instance }} 的磁盘将在 {{ $value | printf \"%.1f\" }} 天后写满"
          description: "At the pace of the last day, the disk will be too full to write within 14 days. The trend needs 4 hours of samples."
          description_zh: "按最近一天的增速，14 天内将无法写入。预测需要 4 小时的采样。"
          remedy: "Enlarge the disk, or move old blocks with `yilian node archive`. Tell the others: equal disks fill on the same day."
          remedy_zh: "扩容磁盘，或用 `yilian node archive` 迁出旧区块。同时通知各方：同样大小的磁盘会在同一天写满。"

      - alert: YilianDiskLow
        expr: yilian_disk_free_bytes < 5 * 2 ^ 30
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B free; writing ends at 1 GiB"
          summary_zh: "{{ $labels.instance }} 仅剩 {{ $value | humanize1024 }}B 空间，低于 1 GiB 即停止写入"
          description: "Less than 5 GiB are free. At 1 GiB the node serves reads only."
          description_zh: "剩余空间不足 5 GiB。降至 1 GiB 时节点只提供查询。"
          remedy: "Free space now. Delete nothing inside the data directory."
          remedy_zh: "立即释放空间，但不要删除数据目录中的文件（维护手册第 4.6 节）。"

      - alert: YilianDataDamaged
        expr: yilian_damaged == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has damaged data that peers have not repaired"
          summary_zh: "{{ $labels.instance }} 的数据已损坏，且未能从对等节点修复"
          description: "Stored data is damaged, and peers have not repaired it within 5 minutes."
          description_zh: "数据损坏，且 5 分钟内未能从其他节点修复。"
          remedy: "Check the disk. The log says whether the data must be fetched again."
          remedy_zh: "检查磁盘。日志会说明是否需要重新同步数据（维护手册第 4.2 节）。"

      - alert: YilianHistoryMissing
        expr: yilian_held_from_height > 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} lacks the history before block {{ $value | printf \"%.0f\" }}"
          summary_zh: "{{ $labels.instance }} 缺少区块 {{ $value | printf \"%.0f\" }} 之前的历史"
          description: "The node began from a snapshot and has not fetched its history yet, or runs without its archive. It votes, but has no older file, trail or receipt."
          description_zh: "节点从快照启动且尚未取回历史，或未挂接其归档。它照常投票，但没有更早的文件、轨迹和回执。"
          remedy: "See `yilian network status --why`. While the node is fetching, wait, and rebuild no other node. If it lacks disk, add some. If no peer has the history, restore a backup that begins at block 1, with `yilian node restore`."
          remedy_zh: "查看 `yilian network status --why`。节点正在取回历史时，请等待，且不要重建其他节点。磁盘不足时请扩容。若所有节点都没有历史，用 `yilian node restore` 恢复从区块 1 开始的备份。"

      - alert: YilianBucketFails
        expr: increase(yilian_bucket_failures_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot use the bucket of its archive"
          summary_zh: "{{ $labels.instance }} 无法使用其归档的存储桶"
          description: "Reads or writes of the archive's bucket have kept failing for 10 minutes."
          description_zh: "归档存储桶的读写已连续失败 10 分钟。"
          remedy: "The log has the store's answer. Old files cannot be opened at this node, and its disk fills meanwhile."
          remedy_zh: "在日志中查看对象存储返回的错误。恢复前本节点无法打开旧文件，磁盘占用会持续增长。"

      - alert: YilianClockWrong
        expr: abs(yilian_clock_behind_seconds) > 2
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "the clock of {{ $labels.instance }} is off by {{ $value | humanizeDuration }}"
          summary_zh: "{{ $labels.instance }} 的时钟偏差 {{ $value | humanizeDuration }}"
          description: "The clock has differed by over 2 s from other validators' for 2 minutes. From 10 s on, blocks are refused."
          description_zh: "时钟与其他共识节点相差超过 2 秒，已持续 2 分钟。相差 10 秒起区块会被拒绝。"
          remedy: "Check the time service (`timedatectl`). With fewer than four validators, one wrong clock raises this on all: compare `yilian_peer_clock_ahead_seconds`."
          remedy_zh: "用 `timedatectl` 检查时间同步。共识节点少于四个时，一台的偏差会使所有节点告警，请比较 `yilian_peer_clock_ahead_seconds`。"

      - alert: YilianChainAhead
        expr: yilian_chain_ahead_seconds > 10
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "the chain's time is {{ $value | humanizeDuration }} ahead of {{ $labels.instance }}"
          summary_zh: "链上时间比 {{ $labels.instance }} 的时钟快 {{ $value | humanizeDuration }}"
          description: "The newest block bears a time in the future. Block time never goes back, and other chains refuse its headers until they reach that time."
          description_zh: "最新区块的时间在未来。区块时间不会倒退，其他链在到达该时间之前会拒绝它的区块头。"
          remedy: "Check the time service of this machine and of each validator (`timedatectl`). Once all are right, wait until that time is reached."
          remedy_zh: "用 `timedatectl` 检查本机和各共识节点的时间同步。全部正确后，等待到达该时间。"

      - alert: YilianLogBlocked
        expr: increase(yilian_dropped_log_lines_total[5m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} drops lines of its log"
          summary_zh: "{{ $labels.instance }} 正在丢弃日志"
          description: "Nothing reads the program's standard error. The program goes on without its log."
          description_zh: "程序的标准错误输出无人读取。程序继续运行，但日志会丢失。"
          remedy: "Restart the log's reader, such as `systemd-journald`, or check the disk that it writes to."
          remedy_zh: "重启日志采集程序（如 `systemd-journald`），或检查它写入的磁盘。"

      # The index is the only part of a node's memory that grows with the ledger.
      - alert: YilianMemoryOutgrown
        expr: >-
          (0.8 * yilian_memory_limit_bytes - process_resident_memory_bytes)
          / (deriv(yilian_index_memory_bytes[7d]) > 0) / 86400 < 120
          and yilian_index_memory_bytes offset 2d
        for: 6h
        labels: {severity: warning}
        annotations:
          summary: "the ledger outgrows the memory of {{ $labels.instance }} in {{ $value | printf \"%.0f\" }} days"
          summary_zh: "{{ $labels.instance }} 的内存将在 {{ $value | printf \"%.0f\" }} 天后容纳不下账本"
          description: "At the pace of the last week, the index will take the node to 80% of its memory within 120 days. The trend needs 2 days of samples."
          description_zh: "按最近一周的增速，索引将在 120 天内使节点的内存占用达到 80%。预测需要 2 天的采样。"
          remedy: "Order more memory for every node. The index never shrinks, and an archive frees none of it."
          remedy_zh: "为每个节点采购更多内存。索引不会缩小，归档也不能释放这部分内存。"

      - alert: YilianMemoryHigh
        expr: process_resident_memory_bytes / yilian_memory_limit_bytes > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its memory"
          summary_zh: "{{ $labels.instance }} 已使用 {{ $value | humanizePercentage }} 的内存"
          description: "The process has used over 80% of the machine's memory, or of its `MemoryMax`, for 10 minutes."
          description_zh: "进程占用超过主机内存或 `MemoryMax` 的 80%，已持续 10 分钟。"
          remedy: "Add memory, or lower `poolBytes`. Report growth that comes without load."
          remedy_zh: "增加内存或调低 `poolBytes`。没有负载时仍在增长，请报告问题。"

      - alert: YilianCertificateExpires
        expr: (yilian_certificate_expiry_timestamp_seconds - time()) / 86400 < 21
        labels: {severity: warning}
        annotations:
          summary: "the certificate of {{ $labels.instance }} has {{ $value | printf \"%.1f\" }} days left"
          summary_zh: "{{ $labels.instance }} 的证书还剩 {{ $value | printf \"%.1f\" }} 天"
          description: "The certificate of a node, a desk or the patients' page has less than 21 days left."
          description_zh: "节点、工作台或参保人页面的 TLS 证书有效期不足 21 天。"
          remedy: "Order a new one, replace both files, and send SIGHUP."
          remedy_zh: "申请新证书，替换证书和私钥文件，再发送 SIGHUP。"

      - alert: YilianCertificateLastDays
        expr: (yilian_certificate_expiry_timestamp_seconds - time()) / 86400 < 3
        labels: {severity: critical}
        annotations:
          summary: "the certificate of {{ $labels.instance }} has {{ $value | printf \"%.1f\" }} days left"
          summary_zh: "{{ $labels.instance }} 的证书还剩 {{ $value | printf \"%.1f\" }} 天"
          description: "A TLS certificate has less than 3 days left, or has expired: clients then refuse the program."
          description_zh: "TLS 证书有效期不足 3 天或已过期。过期后客户端会拒绝连接。"
          remedy: "Replace the certificate and its key today, and send SIGHUP."
          remedy_zh: "当天替换证书和私钥文件，再发送 SIGHUP（维护手册第 4.5 节）。"

      - alert: YilianAPIConfined
        expr: yilian_api_confined == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} serves clients on loopback only"
          summary_zh: "{{ $labels.instance }} 只在回环地址上服务客户端"
          description: "Its `apiHost` would carry records in the clear. The node votes, but no other machine can use it."
          description_zh: "其 `apiHost` 会以明文传输记录。节点照常投票，但其他主机无法使用它。"
          remedy: "Name `tlsCertificate` and `tlsKey` in `node.json`, or list the host in `protectedHosts` if a proxy or a private line protects it. Then restart the node."
          remedy_zh: "在 `node.json` 中指定 `tlsCertificate` 和 `tlsKey`；若有代理或专线保护，也可把该地址列入 `protectedHosts`。然后重启节点。"

      - alert: YilianConfigurationNotApplied
        expr: yilian_configuration_valid == 0 or yilian_configuration_restart_needed == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not run as its node.json says"
          summary_zh: "{{ $labels.instance }} 未按其 node.json 运行"
          description: "A reload was refused 15 minutes ago, or changed fields wait for a restart."
          description_zh: "配置重载被拒绝已有 15 分钟，或修改的字段需要重启才能生效。"
          remedy: "Run `yilian-node check --home HOME`. Correct the file and reload, or restart the node."
          remedy_zh: "运行 `yilian-node check --home HOME`，改正后重载，或重启节点。"

  - name: yilian-service
    rules:
      - record: code:yilian_refusals:rate10m
        expr: rate(yilian_api_refusals_total[10m])
        labels: {refuser: api}
      - record: code:yilian_refusals:rate10m
        expr: rate(yilian_refused_calls_total[10m])
        labels: {refuser: contract}

      - alert: YilianNotReady
        expr: yilian_ready == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not ready for clients"
          summary_zh: "{{ $labels.instance }} 未就绪，无法服务客户端"
          description: "`/readyz` has answered 503 for 5 minutes."
          description_zh: "`/readyz` 已连续 5 分钟返回 503。"
          remedy: "Read its answer. A node that catches up needs only time."
          remedy_zh: "查看返回的原因。正在同步区块的节点只需等待。"

      - alert: YilianQueueLong
        expr: (yilian_pool_bytes + yilian_batch_bytes) / yilian_pool_limit_bytes > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "waiting transactions take {{ $value | humanizePercentage }} of the pool of {{ $labels.instance }}"
          summary_zh: "{{ $labels.instance }} 上等待的交易已占交易池的 {{ $value | humanizePercentage }}"
          description: "Waiting transactions have taken over half of `poolBytes` for 5 minutes. A full pool refuses clients."
          description_zh: "待处理交易超过 `poolBytes` 的一半，已持续 5 分钟。交易池满后会拒绝提交。"
          remedy: "If blocks come, the load is too high: slow down bulk imports, and look at CPU by stage. If none come, see `YilianNoProgress`."
          remedy_zh: "仍在出块说明负载过高：放慢批量导入，查看各阶段的 CPU 用量。没有出块则按 `YilianNoProgress` 处理。"

      - alert: YilianSubmissionsSlow
        expr: >-
          histogram_quantile(0.95, sum without (route) (rate(
          yilian_api_request_duration_seconds_bucket{route=~"POST /v1/(transactions|submissions)"}[5m]
          ))) > 5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "one in 20 submissions to {{ $labels.instance }} takes {{ $value | humanizeDuration }} or more"
          summary_zh: "提交到 {{ $labels.instance }} 的交易有 5% 耗时达 {{ $value | humanizeDuration }}"
          description: "Over 5% of submissions have taken more than 5 s for 10 minutes."
          description_zh: "超过 5% 的提交耗时在 5 秒以上，已持续 10 分钟。"
          remedy: "Look for a validator that does not vote, a slow disk, or a slow link between provinces."
          remedy_zh: "排查未投票的共识节点、慢速磁盘和省际链路。"

      # Some refusals are daily business. More than 6 a minute and three times the usual are not.
      - alert: YilianRefusalsGrow
        expr: >-
          code:yilian_refusals:rate10m > 0.1
          unless code:yilian_refusals:rate10m <= 3 * avg_over_time(code:yilian_refusals:rate10m[1d] offset 1h)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses {{ $value | printf \"%.1f\" }} a second with {{ $labels.code }}"
          summary_zh: "{{ $labels.instance }} 每秒以 {{ $labels.code }} 拒绝 {{ $value | printf \"%.1f\" }} 次"
          description: "One code has been refused over 6 times a minute for 10 minutes, and three times as often as on the day before."
          description_zh: "同一错误码每分钟出现 6 次以上，达到前一天的三倍，已持续 10 分钟。"
          remedy: "Look the code up in `docs/reference/codes.md`. Wrong signatures suggest an old key or an attack; refusals by contracts suggest a faulty client."
          remedy_zh: "在 `docs/reference/codes.zh.md` 中查找该错误码。签名错误多因旧密钥或攻击，合约拒绝多因客户端有误。"

      - alert: YilianChannelStalled
        expr: yilian_router_stalled == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "channel {{ $labels.channel }} is stalled at {{ $labels.instance }}"
          summary_zh: "通道 {{ $labels.channel }} 在 {{ $labels.instance }} 上停滞"
          description: "A router has carried nothing over a channel for 5 minutes."
          description_zh: "路由已有 5 分钟未能通过某通道转发。"
          remedy: "`yilian router status --why` names the cause: usually the other chain's routers are down. Packets wait, or are compensated after their timeout."
          remedy_zh: "用 `yilian router status --why` 查看原因，通常是对方链的路由停机。数据包会等待，超时后自动冲回。"

      - alert: YilianGatewayStalled
        expr: yilian_router_gateway_stalled_seconds > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "no documents go from {{ $labels.from }} to {{ $labels.to }} at {{ $labels.instance }}"
          summary_zh: "{{ $labels.instance }} 上从 {{ $labels.from }} 到 {{ $labels.to }} 的单据传递停滞"
          description: "An external system, or the router's own chain, has not answered its gateway for 5 minutes."
          description_zh: "外部系统或本链已有 5 分钟未响应网关。"
          remedy: "`yilian router status --why` names which. Documents wait in the outbox."
          remedy_zh: "用 `yilian router status --why` 查看是哪一端。文档会留在发件箱中等待。"

      - alert: YilianDocumentSetAside
        expr: yilian_router_gateway_set_aside > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} documents from {{ $labels.from }} to {{ $labels.to }} are set aside at {{ $labels.instance }}"
          summary_zh: "{{ $labels.instance }} 上从 {{ $labels.from }} 到 {{ $labels.to }} 的 {{ $value }} 份单据已搁置"
          description: "A record of a foreign chain, or a call to it, has been set aside for 2 minutes. Postings on its invoice wait."
          description_zh: "异构链的记录或调用已被搁置 2 分钟，相关票据的入账在等待。"
          remedy: "`yilian router status --why` gives the cause. Remove that cause, and run `yilian router retry`."
          remedy_zh: "用 `yilian router status --why` 查看原因，排除后执行 `yilian router retry`。"

      - alert: YilianForeignNodeAway
        expr: yilian_router_gateway_unusable_nodes > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} nodes of channel {{ $labels.channel }} are away or behind at {{ $labels.instance }}"
          summary_zh: "{{ $labels.instance }} 上通道 {{ $labels.channel }} 有 {{ $value }} 个节点离线或落后"
          description: "A node of a foreign chain has been unreachable or behind for 5 minutes. The other nodes are still in use."
          description_zh: "异构链的某节点离线或落后已有 5 分钟，其他节点仍在服务。"
          remedy: "`yilian router status --why` names it. Tell its administrator."
          remedy_zh: "用 `yilian router status --why` 查明节点，通知其运维人员。"

      - alert: YilianTodoWaits
        expr: yilian_desk_todo_age_seconds > 3600
        labels: {severity: warning}
        annotations:
          summary: "a to-do of {{ $labels.rule }} has waited {{ $value | humanizeDuration }} at {{ $labels.instance }}"
          summary_zh: "{{ $labels.instance }} 上 {{ $labels.rule }} 的待办已等待 {{ $value | humanizeDuration }}"
          description: "An entry of a desk's to-do list is over an hour old."
          description_zh: "某条待办已超过 1 小时。"
          remedy: "The workbench or `GET /v1/todos` names its cause and the next step."
          remedy_zh: "在工作台或 `GET /v1/todos` 中查看原因和下一步操作。"

      - alert: YilianFlowStalled
        expr: yilian_desk_follower_stalled == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.follower }} does not follow the ledger at {{ $labels.instance }}"
          summary_zh: "{{ $labels.instance }} 上的 {{ $labels.follower }} 已停止跟随账本"
          description: "A desk's rule, flow or webhook has not followed the ledger for 5 minutes."
          description_zh: "工作台的自动规则、业务流程或事件回调已停滞 5 分钟。"
          remedy: "The desk's log names the cause: usually no node answers, a webhook fails, or a to-do list is full. It resumes by itself."
          remedy_zh: "查看工作台日志。常见原因是节点无响应、回调失败或待办已满，排除后会自动继续。"

      - alert: YilianWorkStopped
        expr: yilian_router_work_age_seconds > 300
        labels: {severity: critical}
        annotations:
          summary: "work on channel {{ $labels.channel }} has been undone for {{ $value | humanizeDuration }} at {{ $labels.instance }}"
          summary_zh: "{{ $labels.instance }} 上通道 {{ $labels.channel }} 的工作已积压 {{ $value | humanizeDuration }}"
          description: "A record or request has waited 5 minutes at a router that shares it, whatever the cause."
          description_zh: "某条记录或请求在路由处等待共享已有 5 分钟。"
          remedy: "`yilian router status --why` names the record and the cause. The router goes on trying."
          remedy_zh: "用 `yilian router status --why` 查看记录和原因。路由会持续重试。"

      - alert: YilianTodoFails
        expr: yilian_desk_failing_todo_age_seconds > 300
        labels: {severity: warning}
        annotations:
          summary: "a to-do has failed for {{ $value | humanizeDuration }} at {{ $labels.instance }} {{ $labels.post }}"
          summary_zh: "{{ $labels.instance }} {{ $labels.post }} 有待办已失败 {{ $value | humanizeDuration }}"
          description: "A to-do of a desk or staff position has been failing for 5 minutes. Waiting for a record does not count."
          description_zh: "某条待办已连续失败 5 分钟（等待记录到达的不计）。"
          remedy: "The workbench or `GET /v1/todos` names its cause."
          remedy_zh: "在工作台或 `GET /v1/todos` 中查看原因。"

      - alert: YilianCannotServe
        expr: yilian_router_has_node == 0 or yilian_desk_ready == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no ready node, cannot write or cannot sign"
          summary_zh: "{{ $labels.instance }} 没有就绪的节点，或无法写入、无法签名"
          description: "For 2 minutes a router has had no ready node, or a desk has not been ready."
          description_zh: "路由没有可用节点，或工作台未就绪，已持续 2 分钟。"
          remedy: "Read its `/readyz`."
          remedy_zh: "查看其 `/readyz` 返回的原因。"

      - alert: YilianNoDeskRunsFlows
        expr: max by (chain, member) (yilian_desk_info * on (job, instance) group_left () yilian_desk_runs_flows) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "no desk of {{ $labels.member }} on {{ $labels.chain }} runs the flows"
          summary_zh: "{{ $labels.chain }} 上 {{ $labels.member }} 的工作台均未运行业务流程"
          description: "For 1 minute neither a member's desk nor its standby has been ready and run the flows and webhooks."
          description_zh: "某成员的主、备工作台均未正常运行业务流程和事件回调，已持续 1 分钟。"
          remedy: "Read `/readyz` of each desk. If all are ready, check that Prometheus scrapes each of them."
          remedy_zh: "查看各工作台 `/readyz` 返回的原因；如均已就绪，请检查 Prometheus 是否采集了每一台。"

      - alert: YilianNodeLeft
        expr: yilian_router_unusable_nodes > 0 or yilian_desk_unusable_nodes > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot use {{ $value }} of its nodes"
          summary_zh: "{{ $labels.instance }} 有 {{ $value }} 个节点不可用"
          description: "A router or desk has not used one of its nodes for 5 minutes. The other nodes are still in use."
          description_zh: "路由或工作台已有 5 分钟无法使用某个节点，其他节点仍在服务。"
          remedy: "`yilian network check` names the node and the cause."
          remedy_zh: "用 `yilian network check` 查明节点和原因。"

      - alert: YilianClientClockWrong
        expr: abs(yilian_router_clock_offset_seconds) > 30 or abs(yilian_desk_clock_offset_seconds) > 30
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "the clock of {{ $labels.instance }} differs by {{ $value | humanizeDuration }} from its node's"
          summary_zh: "{{ $labels.instance }} 的时钟与其节点相差 {{ $value | humanizeDuration }}"
          description: "A node has refused the time of a router or desk. The program signs with the node's time, and goes on."
          description_zh: "节点拒绝了路由或工作台的时间。程序已改用节点的时间签名，继续运行。"
          remedy: "Check the time service of both machines."
          remedy_zh: "检查两台主机的时间同步。"

      - alert: YilianConditionUnmet
        expr: yilian_desk_unmet_conditions > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "a key, role or partner does not fit the chain at {{ $labels.instance }} {{ $labels.post }}"
          summary_zh: "{{ $labels.instance }} {{ $labels.post }} 的密钥、角色或对接方与链不符"
          description: "A staff position's key, the roles of one of its flows, or a partner's channel has not matched the chain for 5 minutes."
          description_zh: "岗位密钥、流程所需角色或对接方的通道与链上登记不符，已持续 5 分钟。"
          remedy: "`yilian network check` and the desk's log name the remedy."
          remedy_zh: "按 `yilian network check` 和工作台日志的提示处理。"

      - alert: YilianLoginsLocked
        expr: yilian_desk_logins_locked == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "the logins of {{ $labels.instance }} are locked since a restore"
          summary_zh: "{{ $labels.instance }} 恢复后登录仍被锁定"
          description: "A restored desk has waited 5 minutes for its managers."
          description_zh: "工作台恢复后，登录已锁定 5 分钟。"
          remedy: "Have the staff list confirmed."
          remedy_zh: "请管理员确认人员名单（维护手册第 3.5 节）。"

      - alert: YilianOrderUnanswered
        expr: yilian_desk_order_age_seconds > 3 * 86400
        labels: {severity: warning}
        annotations:
          summary: "the bank has not answered an order of {{ $labels.instance }} for {{ $value | humanizeDuration }}"
          summary_zh: "{{ $labels.instance }} 的支付指令已 {{ $value | humanizeDuration }} 未获银行回盘"
          description: "The bank has not answered an order for 3 days."
          description_zh: "银行已有 3 天未对拨付指令回盘。"
          remedy: "Ask the bank. Do not send the file again before that."
          remedy_zh: "向银行核实，核实前不要重发文件。"

      - alert: YilianMemberExpires
        expr: (yilian_desk_member_expiry_timestamp_seconds - time()) / 86400 < 21
        labels: {severity: warning}
        annotations:
          summary: "a member of {{ $labels.instance }} is valid for {{ $value | printf \"%.1f\" }} more days"
          summary_zh: "{{ $labels.instance }} 的成员有效期还剩 {{ $value | printf \"%.1f\" }} 天"
          description: "The validity of a staff position's member ends within 21 days."
          description_zh: "某岗位的成员资格将在 21 天内到期。"
          remedy: "Have the governors extend it."
          remedy_zh: "请各方通过决议延长有效期。"

      - alert: YilianBackupOld
        expr: time() - (yilian_backup_timestamp_seconds > 0) > 3600
        labels: {severity: warning}
        annotations:
          summary: "the newest backup of {{ $labels.instance }} is {{ $value | humanizeDuration }} old"
          summary_zh: "{{ $labels.instance }} 最近一次备份已是 {{ $value | humanizeDuration }} 之前"
          description: "The newest backup of a node or desk is over an hour old."
          description_zh: "节点或工作台的最近一次备份已超过 1 小时。"
          remedy: "Read the journal of the backup's unit."
          remedy_zh: "查看备份服务的日志。"
