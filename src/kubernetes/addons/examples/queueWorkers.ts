// Source files of the worker images that the work queue pages build.
import type { DocsExamples } from './builders.ts';

export const queueWorkerExamples: DocsExamples = {
  'application/job/rabbitmq/Dockerfile': `FROM ubuntu:18.04
RUN apt-get update && apt-get install --yes --no-install-recommends amqp-tools ca-certificates curl python
COPY worker.py /
CMD amqp-consume --url="$BROKER_URL" --queue="$QUEUE" --count=1 /worker.py
`,
  'application/job/rabbitmq/worker.py': `#!/usr/bin/env python
# Handles the one item that amqp-consume passes on standard input.
import sys, time

item = sys.stdin.readline()
print("Processing " + item)
time.sleep(10)
`,
  'application/job/redis/Dockerfile': `FROM python
RUN pip install redis
COPY rediswq.py worker.py /
CMD ["python", "/worker.py"]
`,
  'application/job/redis/worker.py': `#!/usr/bin/env python
import time
from rediswq import RedisWQ

queue = RedisWQ("job2", host="redis")
print(f"Worker with sessionID: {queue.sessionID()}")
print(f"Initial queue state: empty={queue.empty()}")
while not queue.empty():
    item = queue.lease(timeout=2)
    if item is None:
        print("Waiting for work")
        continue
    print(f"Working on {item.decode()}")
    time.sleep(10)
    queue.complete(item)
print("Queue empty, exiting")
`,
  'application/job/redis/rediswq.py': `# A work queue made of two Redis lists: items that wait, and items that a worker has taken.
import uuid
import redis


class RedisWQ:
    def __init__(self, name, **connection):
        self.db = redis.Redis(**connection)
        self.waiting = name
        self.taken = name + ":processing"
        self.session = str(uuid.uuid4())

    def sessionID(self):
        return self.session

    def empty(self):
        return self.db.llen(self.waiting) + self.db.llen(self.taken) == 0

    def lease(self, lease_secs=60, block=True, timeout=None):
        if block:
            return self.db.brpoplpush(self.waiting, self.taken, timeout or 0)
        return self.db.rpoplpush(self.waiting, self.taken)

    def complete(self, item):
        self.db.lrem(self.taken, 0, item)
`,
};
