# An example for one province: name your own machines. See docs/operating/monitoring.md.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

alerting:
  alertmanagers:
    - static_configs:
        - targets: [127.0.0.1:9093]

# The alert YilianDown and the dashboard know the programs by these job names.
scrape_configs:
  - job_name: yilian-node
    static_configs:
      - targets: [127.0.0.1:7900] # operatorHost and operatorPort of node.json
  - job_name: yilian-router
    static_configs:
      - targets: [] # statusHost and statusPort of router.json
  - job_name: yilian-desk
    metrics_path: /v1/metrics
    # authorization: {credentials_file: desk.token}
    static_configs:
      - targets: [] # host and port of desk.json
