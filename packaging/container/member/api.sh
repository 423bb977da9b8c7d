# shellcheck shell=bash
# Requests to the Kubernetes API server. The image has OpenSSL, but no HTTP client.

account=${SERVICE_ACCOUNT_DIR:-/var/run/secrets/kubernetes.io/serviceaccount}

# api_request METHOD PATH [MERGE_PATCH]: sets `api_response`, and `api_status` to the HTTP status or the cause of the failure.
# shellcheck disable=SC2034 # the callers read api_status
api_request() {
  local body=${3:-} host=$KUBERNETES_SERVICE_HOST verify=-verify_hostname
  [[ $host =~ [a-z] && $host != *:* ]] || verify=-verify_ip
  [[ $host != *:* ]] || host="[$host]"
  api_response=$({
    printf '%s\r\n' "$1 $2 HTTP/1.1" "Host: $host" "Connection: close" \
      "Authorization: Bearer $(< "$account/token")" "Content-Type: application/merge-patch+json" "Content-Length: ${#body}" ''
    printf %s "$body"
  } | timeout 5 openssl s_client -quiet -verify_quiet -verify_return_error "$verify" "$KUBERNETES_SERVICE_HOST" \
    -CAfile "$account/ca.crt" -connect "$host:$KUBERNETES_SERVICE_PORT" 2>&1 \
    | sed -zE 's/\r\n[0-9a-fA-F]+\r\n//g') # Joins the chunks of the body. JSON has no CR of its own.
  api_status=${api_response:-no response from the API server}
  if [[ $api_response =~ HTTP/1\.1\ ([0-9]+[^$'\r']*) ]]; then api_status=${BASH_REMATCH[1]}; fi
}
