# shellcheck shell=bash
# Starts daemons in the sandbox's directory. They end with its PID namespace.
[ "$PWD" = "${SANDBOX:?use run.sh}" ] || exit 2

daemon() { "$@" < /dev/null &> "$1.log" & }

# await COMMAND...: repeats the command until it succeeds, or exits with the daemons' logs.
await() {
  local deadline=$((SECONDS + 120))
  until "$@" &> await.log; do
    if [ $SECONDS -ge $deadline ]; then
      tail -n 15 ./*.log >&2
      echo "Timed out: $*" >&2
      exit 1
    fi
    sleep 0.5
  done
}

start_containerd() {
  daemon containerd --config "$(dirname "$0")/containerd.toml"
  await ctr version
}
