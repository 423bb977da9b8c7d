# Values that fit every mode onto one node with two cores. The memory limits are the chart's.
antiAffinity: preferred
auth: {existingSecret: login}
server:
  config: warm-up no
  resources: {requests: {cpu: 100m}}
