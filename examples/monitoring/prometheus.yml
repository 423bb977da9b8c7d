# A single scrape of the console returns the metrics of all servers and sentinels.
# For nodes, you can list their metrics ports as the targets instead: ["10.0.0.1:9121", "10.0.0.2:9121", "10.0.0.3:9121"].
scrape_configs:
  - job_name: vedette
    honor_labels: true # "instance" is the server or sentinel, not the console
    # A console with logins needs a user with the viewer role:
    # basic_auth: {username: prometheus, password_file: /etc/prometheus/vedette-password}
    static_configs:
      - targets: ["127.0.0.1:8080"]

rule_files:
  - alerts.yml
  - quorum-alerts.yml
  - cluster-alerts.yml
