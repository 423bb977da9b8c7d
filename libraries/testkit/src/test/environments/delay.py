"""Runs a command, and meanwhile returns each packet of the TUN device "delay" to the kernel 20 ms after it was sent."""
import fcntl
import os
import queue
import struct
import subprocess
import sys
import threading
import time

DELAY_SECONDS = 0.02
TUNSETIFF = 0x400454CA
TUN_WITHOUT_HEADER = 0x1001

device = os.open("/dev/net/tun", os.O_RDWR)
fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH", b"delay", TUN_WITHOUT_HEADER))
in_flight = queue.SimpleQueue()


def receive():
    while packet := os.read(device, 65536):
        in_flight.put((time.monotonic() + DELAY_SECONDS, packet))


def deliver():
    while True:
        due, packet = in_flight.get()
        time.sleep(max(0, due - time.monotonic()))
        os.write(device, packet)


for task in receive, deliver:
    threading.Thread(target=task, daemon=True).start()
sys.exit(subprocess.call(sys.argv[1:]))
