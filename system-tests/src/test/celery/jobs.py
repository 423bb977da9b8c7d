"""A Celery producer and worker with default settings. ScriptQueue.java describes the arguments and the output."""
import os
import subprocess
import sys
import time

from celery import Celery  # type: ignore

MODE, STOP_FILE, *ADDRESSES = sys.argv[1:]

if MODE == "url":
    app = Celery("jobs", broker=ADDRESSES[0])
else:
    app = Celery("jobs", broker=";".join(f"sentinel://127.0.0.1:{port}" for port in ADDRESSES))
    app.conf.broker_transport_options = {"master_name": "mymaster"}


def report(line: str) -> None:
    """Bypasses sys.stdout, which the worker redirects to its log."""
    os.write(1, f"{line}\n".encode())


@app.task(name="job")
def job(number: int) -> None:
    report(f"done {number}")


def produce() -> None:
    """Starts the worker, adds jobs until the stop file exists, and exits if the worker does."""
    worker = subprocess.Popen([sys.executable, *sys.argv], env={**os.environ, "JOBS_WORKER": "yes"})
    try:
        number = 0
        while worker.poll() is None and not os.path.exists(STOP_FILE):
            try:
                job.delay(number)
                report(f"added {number}")
            except job.OperationalError:
                pass  # Celery retries for only 0.4 s, and then leaves the decision to the caller.
            number += 1
            time.sleep(0.05)
        report("stopped")
        worker.wait()
    finally:
        worker.terminate()


if "JOBS_WORKER" in os.environ:
    app.worker_main(["worker"])
else:
    produce()
