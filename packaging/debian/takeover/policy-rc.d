#!/bin/sh
# Installed by vedette-takeover as /usr/sbin/policy-rc.d. Upgrading or removing a Redis package restarts or stops its
# service by name. While that name refers to Vedette, this policy refuses. It does not affect systemctl.
name='' action=''
for argument; do
  case $argument in
    --*) ;;
    *) if [ -z "$name" ]; then name=$argument; else action=${action:-$argument}; fi ;;
  esac
done
case $name in
  redis-server* | redis-sentinel*)
    case $(readlink "/etc/systemd/system/${name%.service}.service") in */vedette-*) exit 101 ;; esac
    ;;
esac
[ ! -x /usr/sbin/policy-rc.d.before-takeover ] || exec /usr/sbin/policy-rc.d.before-takeover "$@"
# Parentheses mark a start outside the service's runlevel, which is refused when there is no policy.
case $action in '('*) exit 101 ;; esac
exit 0
