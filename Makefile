# Each target is one line of work; what it runs is printed. Maven runs on the JDK that scripts/jdk25.sh finds, because
# the formatter must be able to parse Java 25.
MVN = JAVA_HOME="$$(scripts/jdk25.sh)" MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC $$MAVEN_OPTS" mvn -B -ntp

.PHONY: build packages image test-packages test-kubernetes test test-hosts try-alerts sim demo clean bench bench-aof bench-tls bench-quick \
	bench-throughput bench-cores bench-memory \
	bench-latency bench-start bench-rdb bench-sync bench-lag bench-failover bench-partition bench-hosts bench-micro bench-churn bench-overwrites bench-limits \
	bench-proportion bench-first-calls bench-console format

build: ## Compiles, packs launcher/target/dist and the archive, makes the start-up caches.
	$(MVN) -DskipTests package

packages: build ## The archive, and a Debian package in target/packages; JDK=/path for that JDK's machine.
	packaging/deb.sh $(JDK)

image: packages ## A container image, with podman, buildah or docker. BASE=image, or BASE=mmdebstrap to make one without a registry.
	BASE=$(BASE) TAG=$(TAG) packaging/image.sh

test-packages: packages ## Installs the Debian package on this machine, runs its services, and purges it with all of its data; root.
	packaging/test_package.py target/packages/vedette_*_$$(dpkg --print-architecture).deb

test-kubernetes: ## The manifests against Kubernetes's schemas, and a family started by the scripts that they use; root.
	packaging/kubernetes/check.sh
	packaging/kubernetes/test_family.py

test: ## Installs the test tools that are missing, then runs every check and test. IO_THREADS=4: all sockets on I/O threads.
	scripts/install-test-tools.sh
	$(MVN) verify $(if $(IO_THREADS),-Dvedette.io.threads=$(IO_THREADS))

test-hosts: ## A family on three hosts of its own, through cuts of 5, 30 and 90 seconds; root, 3 minutes on a quiet machine.
	$(MVN) -q -Dquick -pl launcher -am verify -Dtest=none -Dit.test=ThreeHostsIT -Dvedette.hosts=yes \
		-Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false

try-alerts: ## Causes what examples/monitoring/alerts.yml warns of, and looks whether Prometheus finds it; 2 minutes. Needs prometheus.
	promtool test rules examples/monitoring/alerts-test.yml
	examples/monitoring/try-alerts.py $(ARGS)

sim: ## One seed of the sentinels' simulation with its transcript: make sim SEED=42. Without SEED all 10,000.
	$(MVN) -q -Dquick -pl wire,sentinel-verticle test -Dtest=SimulationTest -Dsurefire.failIfNoSpecifiedTests=false \
		$(if $(SEED),-Dvedette.sim.seed=$(SEED))

demo: ## One master, two replicas, three sentinels and the console, until Ctrl-C.
	bin/vedette demo

clean:
	$(MVN) clean

format: ## Brings every source file into the project's format.
	$(MVN) spotless:apply

bench-quick: ## Throughput against redis-server, a few minutes.
	bench/quick.py

bench: ## All that is compared with redis-server, three hours; writes docs/benchmarks/latest.md.
	$(MAKE) bench-throughput bench-memory bench-churn bench-latency bench-start bench-rdb bench-sync bench-lag bench-failover
	bench/report.py

bench-throughput: ## Ten commands, two sizes, three pipelines, against redis-server; 20 minutes.
	bench/throughput.py

bench-memory: ## Resident memory for the same data, against redis-server; an hour. ARGS="--rounds 1 --only hashes".
	bench/memory.py $(ARGS)

bench-cores: ## CPU of each thread with io-threads, and what more cores allow; 10 minutes; writes docs/benchmarks/cores.md. ARGS=--short: 2.
	bench/cores.py --write $(ARGS)

bench-aof: bench/target/bench.jar ## What the append-only file costs, and how soon it is loaded, against redis-server; 15 minutes. ARGS="--only always".
	bench/aof.py $(ARGS)

bench-tls: ## SET and GET over TLS, against redis-server with TLS; 4 minutes.
	bench/tls.py

bench-rdb: ## Saving and loading 5,000,000 keys, against redis-server; 5 minutes.
	bench/rdb.py

bench-failover: ## Failovers of five kinds, against redis-server and redis-sentinel; half an hour. ARGS="--only kill --rounds 1".
	bench/failover.py $(ARGS)

bench-partition: ## Cuts in the network between the nodes, against redis-server and redis-sentinel; root, 20 minutes. ARGS="--cases master".
	bench/partition.py $(ARGS)

bench-hosts: ## How long after a cut 3 hosts, and 30, all hear one another again; root, 6 GB of memory, 10 minutes. ARGS="--counts 3".
	bench/hosts.py $(ARGS)

bench-limits: ## Machines of 256 MB to 2 GB that are filled in six ways, beside redis-server; 12 minutes; writes docs/benchmarks/limits.md.
	bench/limits.py --write $(ARGS)

bench-proportion: ## Every command at n and at 10 n: prints what grows faster here than in redis-server; half an hour. ARGS="--only ZADD --all".
	bench/proportion.py $(ARGS)

bench-first-calls: ## How long the first call of everything keeps the event loop; 5 minutes; writes docs/benchmarks/first-calls.md.
	bench/first_calls.py --write $(ARGS)

bench-console: ## CPU time of a browser tab that watches fifty servers; 4 minutes.
	bench/console.py

bench-start: ## Time from exec to the first PONG, against redis-server.
	bench/start.py

bench-latency: bench/target/bench.jar ## Latencies at a fixed rate, also while saving and expiring, against redis-server; 10 minutes.
	bench/latency.py

bench-sync: bench/target/bench.jar ## Full synchronizations, their clients' latencies, a link that is cut, against redis-server; 10 minutes.
	bench/sync.py

bench-lag: bench/target/bench.jar ## How far replicas are behind, and what they cost their master, against redis-server; 10 minutes.
	bench/lag.py

bench-micro: bench/target/bench.jar ## Time and bytes of the store's pieces, under 5 minutes. ONLY=regexp, ARGS="JMH's own options".
	$(BENCH_JAVA) dev.vedette.bench.Micro $(ARGS) '$(ONLY)'

BENCH_JAVA = "$$(scripts/jdk25.sh)/bin/java" @launcher/src/dist/jvm/common.options @launcher/src/dist/jvm/store.options \
	-cp 'bench/target/bench.jar:bench/target/lib/*'

bench-churn: ## Memory of master and replica after an hour's mixed writes, against redis-server; half an hour. ARGS="--rounds 1".
	bench/churn.py $(ARGS)

bench-overwrites: bench/target/bench.jar ## What an hour of overwrites and deletes does to the table of strings; 2 minutes. ARGS="keys operations".
	$(BENCH_JAVA) dev.vedette.bench.Churn $(ARGS)

bench/target/bench.jar: $(shell find wire store-verticle replication-verticle bench -path '*/src/main/*' -name '*.java')
	$(MVN) -DskipTests -pl bench -am package
	touch $@
