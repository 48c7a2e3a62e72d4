# Alerts for nodes, routers and desks. docs/operating/monitoring.md says what to do about each.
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

      - alert: YilianNoProgress
        expr: yilian_block_age_seconds > 3 * yilian_heartbeat_seconds + 30
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has had no new block for {{ $value | humanizeDuration }}"
          summary_zh: "{{ $labels.instance }} 已有 {{ $value | humanizeDuration }} 没有新区块"

      - alert: YilianQuorumLost
        expr: instance:yilian_validators_voting:sum < yilian_quorum
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} hears {{ $value }} validators, which is no quorum"
          summary_zh: "{{ $labels.instance }} 只收到 {{ $value }} 个验证者的投票，不足法定人数"

      - alert: YilianQuorumInDanger
        expr: instance:yilian_validators_voting:sum == yilian_quorum < yilian_validators
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} hears {{ $value }} validators: one more failure stops the chain"
          summary_zh: "{{ $labels.instance }} 只收到 {{ $value }} 个验证者的投票：再有一个故障，链即停止"

      # Half of the nodes must say so: one that is cut off hears nobody.
      - alert: YilianValidatorNotVoting
        expr: >-
          avg by (chain, validator)
          (yilian_validator_voting * on (job, instance) group_left (chain) yilian_node_info) <= 0.5
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "validator {{ $labels.validator }} of chain {{ $labels.chain }} does not vote"
          summary_zh: "链 {{ $labels.chain }} 的验证者 {{ $labels.validator }} 未投票"

      - alert: YilianValidatorLied
        expr: increase(yilian_evidence_total[1h]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has proof that a validator contradicted itself"
          summary_zh: "{{ $labels.instance }} 持有某验证者自相矛盾的证据"

      - alert: YilianKeyShared
        expr: yilian_own_key_shared > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "another process uses the key of {{ $labels.instance }}"
          summary_zh: "另一个进程在使用 {{ $labels.instance }} 的密钥"

      - alert: YilianMixedVersions
        expr: yilian_peers_of_other_version > 0
        for: 6h
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} peers of {{ $labels.instance }} run another version"
          summary_zh: "{{ $labels.instance }} 有 {{ $value }} 个对等节点运行其他版本"

  - name: yilian-machine
    rules:
      # Writing ends at 1 GiB. A trend needs some hours, or each compaction would look like one.
      - record: instance:yilian_disk_left:days
        expr: >-
          (yilian_disk_free_bytes - 2 ^ 30) / (-deriv(yilian_disk_free_bytes[1d]) > 0) / 86400
          and yilian_disk_free_bytes offset 3h

      - alert: YilianDiskFills
        expr: instance:yilian_disk_left:days < 14
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} is full in {{ $value | printf \"%.1f\" }} days"
          summary_zh: "{{ $labels.instance }} 的磁盘将在 {{ $value | printf \"%.1f\" }} 天后写满"

      - alert: YilianDiskLow
        expr: yilian_disk_free_bytes < 5 * 2 ^ 30
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B free; writing ends at 1 GiB"
          summary_zh: "{{ $labels.instance }} 仅剩 {{ $value | humanize1024 }}B 空间，低于 1 GiB 即停止写入"

      - alert: YilianDataDamaged
        expr: yilian_damaged == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has damaged data that peers have not repaired"
          summary_zh: "{{ $labels.instance }} 的数据已损坏，且未能从对等节点修复"

      - alert: YilianBucketFails
        expr: increase(yilian_bucket_failures_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot use the bucket of its archive"
          summary_zh: "{{ $labels.instance }} 无法使用其归档的存储桶"

      - alert: YilianClockWrong
        expr: abs(yilian_clock_behind_seconds) > 2
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "the clock of {{ $labels.instance }} is off by {{ $value | humanizeDuration }}"
          summary_zh: "{{ $labels.instance }} 的时钟偏差 {{ $value | humanizeDuration }}"

      - alert: YilianMemoryHigh
        expr: process_resident_memory_bytes / yilian_memory_limit_bytes > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its memory"
          summary_zh: "{{ $labels.instance }} 已使用 {{ $value | humanizePercentage }} 的内存"

      - alert: YilianCertificateExpires
        expr: (yilian_certificate_expiry_timestamp_seconds - time()) / 86400 < 21
        labels: {severity: warning}
        annotations:
          summary: "the certificate of {{ $labels.instance }} has {{ $value | printf \"%.1f\" }} days left"
          summary_zh: "{{ $labels.instance }} 的证书还剩 {{ $value | printf \"%.1f\" }} 天"

      - alert: YilianCertificateLastDays
        expr: (yilian_certificate_expiry_timestamp_seconds - time()) / 86400 < 3
        labels: {severity: critical}
        annotations:
          summary: "the certificate of {{ $labels.instance }} has {{ $value | printf \"%.1f\" }} days left"
          summary_zh: "{{ $labels.instance }} 的证书还剩 {{ $value | printf \"%.1f\" }} 天"

      - alert: YilianConfigurationNotApplied
        expr: yilian_configuration_valid == 0 or yilian_configuration_restart_needed == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not run as its node.json says"
          summary_zh: "{{ $labels.instance }} 未按其 node.json 运行"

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

      - alert: YilianQueueLong
        expr: (yilian_pool_bytes + yilian_batch_bytes) / yilian_pool_limit_bytes > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "waiting transactions take {{ $value | humanizePercentage }} of the pool of {{ $labels.instance }}"
          summary_zh: "{{ $labels.instance }} 上等待的交易已占交易池的 {{ $value | humanizePercentage }}"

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

      - alert: YilianChannelStalled
        expr: yilian_router_stalled == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "channel {{ $labels.channel }} is stalled at {{ $labels.instance }}"
          summary_zh: "通道 {{ $labels.channel }} 在 {{ $labels.instance }} 上停滞"

      - alert: YilianGatewayStalled
        expr: yilian_router_gateway_stalled_seconds > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "no documents go from {{ $labels.from }} to {{ $labels.to }} at {{ $labels.instance }}"
          summary_zh: "{{ $labels.instance }} 上从 {{ $labels.from }} 到 {{ $labels.to }} 的单据传递停滞"

      - alert: YilianDocumentSetAside
        expr: yilian_router_gateway_set_aside > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} documents from {{ $labels.from }} to {{ $labels.to }} are set aside at {{ $labels.instance }}"
          summary_zh: "{{ $labels.instance }} 上从 {{ $labels.from }} 到 {{ $labels.to }} 的 {{ $value }} 份单据已搁置"

      - alert: YilianForeignNodeAway
        expr: yilian_router_gateway_unusable_nodes > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} nodes of channel {{ $labels.channel }} are away or behind at {{ $labels.instance }}"
          summary_zh: "{{ $labels.instance }} 上通道 {{ $labels.channel }} 有 {{ $value }} 个节点离线或落后"

      - alert: YilianTodoWaits
        expr: yilian_desk_todo_age_seconds > 3600
        labels: {severity: warning}
        annotations:
          summary: "a to-do of {{ $labels.rule }} has waited {{ $value | humanizeDuration }} at {{ $labels.instance }}"
          summary_zh: "{{ $labels.instance }} 上 {{ $labels.rule }} 的待办已等待 {{ $value | humanizeDuration }}"

      - alert: YilianFlowStalled
        expr: yilian_desk_follower_stalled == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.follower }} does not follow the ledger at {{ $labels.instance }}"
          summary_zh: "{{ $labels.instance }} 上的 {{ $labels.follower }} 已停止跟随账本"

      - alert: YilianWorkStopped
        expr: yilian_router_work_age_seconds > 300
        labels: {severity: critical}
        annotations:
          summary: "work on channel {{ $labels.channel }} has been undone for {{ $value | humanizeDuration }} at {{ $labels.instance }}"
          summary_zh: "{{ $labels.instance }} 上通道 {{ $labels.channel }} 的工作已积压 {{ $value | humanizeDuration }}"

      - alert: YilianTodoFails
        expr: yilian_desk_failing_todo_age_seconds > 300
        labels: {severity: warning}
        annotations:
          summary: "a to-do has failed for {{ $value | humanizeDuration }} at {{ $labels.instance }} {{ $labels.post }}"
          summary_zh: "{{ $labels.instance }} {{ $labels.post }} 有待办已失败 {{ $value | humanizeDuration }}"

      - alert: YilianCannotServe
        expr: yilian_router_has_node == 0 or yilian_desk_ready == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no ready node, no database or no valid key"
          summary_zh: "{{ $labels.instance }} 没有就绪的节点、数据库或有效密钥"

      - alert: YilianNodeLeft
        expr: yilian_router_unusable_nodes > 0 or yilian_desk_unusable_nodes > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot use {{ $value }} of its nodes"
          summary_zh: "{{ $labels.instance }} 有 {{ $value }} 个节点不可用"

      - alert: YilianClientClockWrong
        expr: abs(yilian_router_clock_offset_seconds) > 30 or abs(yilian_desk_clock_offset_seconds) > 30
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "the clock of {{ $labels.instance }} differs by {{ $value | humanizeDuration }} from its node's"
          summary_zh: "{{ $labels.instance }} 的时钟与其节点相差 {{ $value | humanizeDuration }}"

      - alert: YilianConditionUnmet
        expr: yilian_desk_unmet_conditions > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "a key, role or partner does not fit the chain at {{ $labels.instance }} {{ $labels.post }}"
          summary_zh: "{{ $labels.instance }} {{ $labels.post }} 的密钥、角色或对接方与链不符"

      - alert: YilianLoginsLocked
        expr: yilian_desk_logins_locked == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "the logins of {{ $labels.instance }} are locked since a restore"
          summary_zh: "{{ $labels.instance }} 恢复后登录仍被锁定"

      - alert: YilianOrderUnanswered
        expr: yilian_desk_order_age_seconds > 3 * 86400
        labels: {severity: warning}
        annotations:
          summary: "the bank has not answered an order of {{ $labels.instance }} for {{ $value | humanizeDuration }}"
          summary_zh: "{{ $labels.instance }} 的支付指令已 {{ $value | humanizeDuration }} 未获银行回盘"

      - alert: YilianMemberExpires
        expr: (yilian_desk_member_expiry_timestamp_seconds - time()) / 86400 < 21
        labels: {severity: warning}
        annotations:
          summary: "a member of {{ $labels.instance }} is valid for {{ $value | printf \"%.1f\" }} more days"
          summary_zh: "{{ $labels.instance }} 的成员有效期还剩 {{ $value | printf \"%.1f\" }} 天"

      - alert: YilianBackupOld
        expr: time() - (yilian_backup_timestamp_seconds > 0) > 3600
        labels: {severity: warning}
        annotations:
          summary: "the newest backup of {{ $labels.instance }} is {{ $value | humanizeDuration }} old"
          summary_zh: "{{ $labels.instance }} 最近一次备份已是 {{ $value | humanizeDuration }} 之前"
