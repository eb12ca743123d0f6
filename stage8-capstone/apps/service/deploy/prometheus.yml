# Lets Prometheus watch ./lab up 8. ../../../lessons/watching.md has the command.
global:
  scrape_interval: 1s  # real services choose 15 s or more, and their rules wait for minutes
  evaluation_interval: 1s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: balancer-1
    static_configs: [{targets: ["127.0.0.1:18100", "127.0.0.1:18102"]}]
  - job_name: balancer-2
    static_configs: [{targets: ["127.0.0.1:18120", "127.0.0.1:18119"]}]
  - job_name: frontends
    static_configs: [{targets: ["127.0.0.1:18011", "127.0.0.1:18012", "127.0.0.1:18013"]}]
  - job_name: gateways
    static_configs: [{targets: ["127.0.0.1:18021", "127.0.0.1:18022"]}]
  - job_name: servers
    static_configs: [{targets: ["127.0.0.1:18031", "127.0.0.1:18032", "127.0.0.1:18033", "127.0.0.1:18034"]}]
  # The dashboard knows which servers run. Change its port here if you use --port.
  - job_name: dashboard
    static_configs: [{targets: ["127.0.0.1:8081"]}]
