# `make help` lists the targets. Maven runs on the JDK that scripts/jdk25.sh finds, because the formatter must parse Java 25.
TOOLS = . scripts/tools-env.sh &&
NEED = scripts/needs.sh require
# The programs in bin/ do not rebuild the checkout during such a command: its children skip that, and others wait for the lock.
KEEP_BUILD := $(if $(shell command -v flock 2> /dev/null),flock -s -o .) env VEDETTE_NO_BUILD=1
# Only a whole build with Error Prone runs long enough to gain from the optimizing compiler.
MAVEN_JIT = -XX:TieredStopAtLevel=1
build check test: MAVEN_JIT =
MAVEN_ENV = $(TOOLS) $(KEEP_BUILD) JAVA_HOME="$$(scripts/jdk25.sh)" \
	MAVEN_OPTS="$(MAVEN_JIT) -XX:+UseSerialGC -Xms768m -XX:ReservedCodeCacheSize=256m --sun-misc-unsafe-memory-access=allow $$MAVEN_OPTS"
MVN = $(MAVEN_ENV) mvn -B -ntp
# `make test` and `make test-full` run these random tests with their first seeds only.
FIRST_SEEDS = -Dvedette.sim.seeds=1000 -Dvedette.cuts=250 -Dvedette.model.sequences=20
# `make test` and `make test-peers` also omit the tests with @LongRound, and sample the cases of slow ones.
ROUND = -DexcludedGroups=long-round -Dvedette.short=true
# The long rounds start at a new seed on each run. FIRST_SEED=N repeats a run, and SEED=N replays one seed.
ifndef FIRST_SEED
FIRST_SEED := $(shell echo $$(($$(od -An -N4 -tu4 /dev/urandom) % 1000000000 + 1)))
endif
PRINT_SEEDS = $(if $(SEED),,@echo "$@: seeds start at $(FIRST_SEED). Repeat with 'make $@ FIRST_SEED=$(FIRST_SEED)', or replay one with 'make $@ SEED=N'.")
SIM_SEEDS = $(if $(SEED),-Dvedette.sim.seed=$(SEED),-Dvedette.sim.first=$(FIRST_SEED))

.PHONY: test-jobs test-large-quorum test-drill test-resharding test-cluster test-control-plane test-embedded-soak test-gradle test-checker test-history
.PHONY: test-chart test-load jars release packaging-tools test-image test-release test-upgrade
.PHONY: test-full test-interruptions test-transfers test-search
.PHONY: help tools lint check test-one build packages image test-packages test-kubernetes test test-peers screenshots test-hosts test-model try-alerts sim demo clean
.PHONY: bench format sim-controller sim-migration test-history-round test-long test-power-cuts test-times coverage

##@ Start here

build: ## Build launcher/target/dist, the archive and the AOT caches.
	$(MVN) -T 2 -DskipTests package

demo: ## Run a master, two replicas, three sentinels and the console until Ctrl-C.
	bin/vedette demo

check: ## Check the format, lint and run the unit tests. Needs neither root nor network after `make tools`.
	@rm -f target/not-run
	@$(MAKE) --no-print-directory lint test-checker
	$(MVN) -T 2 test $(ROUND) \
		-Dvedette.sim.seeds=1000 -Dvedette.cuts=100 -Dvedette.calls=10 -Dvedette.divergence.commands=10000
	@scripts/needs.sh report

test-one: ## Run one test class or method: T=TranscriptTest, T='DemoIT#method'. ARGS passes Maven options.
	@$(MAVEN_ENV) scripts/test-one.sh '$(T)' $(ARGS)

test: tools ## Run every check and the short round of the tests, and list those that this machine cannot run.
	@rm -f target/not-run
	@$(MAKE) --no-print-directory lint test-checker
	$(MVN) -T 2 verify -Dvedette.caches.options=--quick $(FIRST_SEEDS) $(ROUND) $(if $(IO_THREADS),-Dvedette.io.threads=$(IO_THREADS)) \
		$$($(NEED) linux 'the integration tests' || echo -DskipITs)
	@$(MAKE) --no-print-directory test-chart test-history-round test-times
	@scripts/needs.sh report

##@ Development

help: ## List the targets.
	@awk -F ':.*## ' '/^##@ / { printf "%s%s\n", groups++ ? "\n" : "", substr($$0, 5) } \
		/^[a-z%-]+:.*## / { printf "  %-20s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

tools: ## Install the missing linters and test tools, as far as this user can.
	@scripts/install-test-tools.sh

format: ## Format all Java sources.
	$(MVN) spotless:apply

lint: ## Lint and type-check the Python, shell and JavaScript files and the workflow.
	@$(TOOLS) if $(NEED) python 'make lint'; then scripts/lint/lint.py; fi

test-checker: ## Unit-test the history checker and the benchmark suite.
	@$(TOOLS) if $(NEED) python 'make test-checker'; then python3 -m unittest discover -s bench; fi

test-chart: ## Test the rendered Helm chart and the image's scripts, after a build. Needs neither root nor the image.
	@$(TOOLS) if $(NEED) python 'make test-chart' && $(NEED) helm 'the rendered chart'; then \
		cd packaging/tests && python3 -m unittest -b test_rendering; fi
	@$(TOOLS) if $(NEED) python 'make test-chart' && $(NEED) linux "the image's scripts" && $(NEED) util_linux "the image's scripts"; then \
		$(KEEP_BUILD) env -C packaging/tests python3 -m unittest -b test_scaling test_member; fi

test-cluster: ## Run only the cluster-mode tests: redis-cli --cluster, Redis's replies, four client libraries, failovers; 5 min.
	@$(MAKE) test-one T=ClusterRepliesIT,RedisCliIT,ClusterClientsIT,ClusterFailoverIT

test-peers: ## Compare with Redis 8.8 and Valkey 9.1, which micromamba installs; 5 min. SEED=42 varies the writes.
	@rm -f target/not-run
	$(MAVEN_ENV) scripts/with-peers.sh mvn -B -ntp -Dquick -pl system-tests -am verify -Dtest=none -Dit.test='*Live' $(ROUND) \
		-Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false $(if $(SEED),-Dvedette.peers.seed=$(SEED))
	@scripts/needs.sh report

test-history-round:
	@$(TOOLS) if $(NEED) namespaces 'the history checker' && $(NEED) python 'the history checker'; then \
		$(KEEP_BUILD) bench/check_history.py --kinds quorum --cases partition,kill-master --rounds 1; fi

coverage: ## Run the Java tests, or only T=Class,Class, and write a JaCoCo report to target/coverage.
	@$(MAVEN_ENV) scripts/coverage.sh '$(T)' $(FIRST_SEEDS) $(ARGS)

test-times: ## List the 25 slowest test classes of the last run.
	@find . -path '*/target/*-reports/*.txt' -exec sed -En 's/^Tests run.*Time elapsed: ([0-9.]+) s.* in (.*)/\1 s \2/p' {} + \
		| sort -rn | sed 25q

try-alerts: ## Check that each Prometheus alert rule fires. Needs Prometheus; 2 min.
	promtool test rules examples/monitoring/*alerts-test.yml
	examples/monitoring/try-alerts.py $(ARGS)

screenshots: ## Regenerate the console's screenshots for the README and the manual; 3 min.
	@$(MAKE) test-one T=ManualScreenshots

clean: ## Delete the build output.
	$(MVN) clean

##@ Long rounds, upgrade and packaging tests

# test-history comes first, because it needs the AOT caches, which test-one deletes.
test-long: ## Run all targets of this group but test-release with new seeds, even if one fails. Needs root; 4.5 h.
	@[ "$$(id -u)" = 0 ] || { echo "make test-long needs root, for network namespaces, mounts and containers." >&2; exit 1; }
	$(MAKE) -j1 tools build
	$(MAKE) -j1 --keep-going BASE=$(or $(BASE),mmdebstrap) test-history test-full sim sim-controller sim-migration test-power-cuts test-model \
		test-control-plane test-resharding test-drill test-interruptions test-transfers test-search \
		test-large-quorum test-jobs test-load test-embedded-soak test-gradle test-hosts test-upgrade test-packages test-image test-kubernetes

test-full: ## Like test and test-peers, but with the tests marked @LongRound and with all cases of the others; about twice as long.
	@$(MAKE) --no-print-directory test test-peers ROUND=

test-history: ## Check client histories under faults, for Redis and quorum mode. Needs root; 90 min. ARGS="--rounds 1 --cases partition".
	$(TOOLS) bench/check_history.py $(ARGS)

sim: ## Run the Sentinel simulation: 10,000 new seeds, or one with a transcript (SEED=42).
	$(PRINT_SEEDS)
	$(MVN) -q -Dquick -pl sentinel-verticle -am test -Dtest=SimulationTest -Dsurefire.failIfNoSpecifiedTests=false $(SIM_SEEDS)

sim-controller: ## Simulate quorum mode and cluster mode: 10,000 new seeds in 6 min, or one with a transcript (SEED=42).
	$(PRINT_SEEDS)
	@$(MAKE) test-one T=ControllerSimulationTest ARGS="$(SIM_SEEDS) -Dvedette.controller.seeds=10000"

sim-migration: ## Simulate the phases of slot migration: 10,000 new seeds, or one with a transcript (SEED=42).
	$(PRINT_SEEDS)
	@$(MAKE) test-one T=MigrationSimulationTest ARGS="$(SIM_SEEDS) -Dvedette.sim.seeds=10000"

test-power-cuts: ## Simulate power losses during AOF writes and rewrites, with 1,000 new seeds. SEED=42 replays one.
	$(PRINT_SEEDS)
	@$(MAKE) test-one T=PowerCutTest ARGS="$(if $(SEED),-Dvedette.cut=$(SEED),$(SIM_SEEDS))"

test-model: ## Check 1,000 new sequences of operator actions against a model; 5 min. SEED=42 replays one.
	$(PRINT_SEEDS)
	@$(MAKE) test-one T=OperatorActionsIT \
		ARGS="-Dvedette.model.seed=$(or $(SEED),$(FIRST_SEED)) -Dvedette.model.sequences=$(if $(SEED),1,1000)"

test-control-plane: ## Check the Raft log's size over 100,000 changes, and the control traffic of 1,000 simulated nodes; 3 min.
	@$(MAKE) test-one T=ConsensusMemberIT ARGS=-Dvedette.raft.changes=100000
	@$(MAKE) test-one T=ControlTrafficIT ARGS=-Dvedette.cluster.nodes=1000

test-resharding: ## Slot migrations with killed nodes, a 500 MB key, TLS and a write quorum; Hazelcast discovery; 3 min.
	@$(MAKE) test-one T=ReshardingFaults

test-drill: ## Rehearse the runbook three times on a quorum group and on a cluster. Needs root for the full disk; 15 min. SEED=42 sets the order.
	$(PRINT_SEEDS)
	@$(MAKE) test-one T=RunbookDrillIT ARGS="-Dvedette.drill.rounds=3 -Dvedette.drill.shards=2 -Dvedette.drill.seed=$(or $(SEED),$(FIRST_SEED))"
	@$(MAKE) test-one T=ZonesAndShrinkingIT ARGS=-Dvedette.zones.shards=3

test-interruptions: ## Interrupt restore, import and export with every fault at every step; 10 min. SEED=42 CASES=IMPORT/FENCE replays some.
	$(PRINT_SEEDS)
	@$(MAKE) test-one T=InterruptedTransfersIT ARGS="-Dvedette.transfer.seed=$(or $(SEED),$(FIRST_SEED)) -Dvedette.transfer.cases='$(or $(CASES),.)'"

test-transfers: ## Move live data from Redis 8.8 and Valkey 9.1 and back; check the tools' memory with 10 million keys; 25 min.
	@scripts/with-peers.sh $(MAKE) test-one T=CutOverLive ARGS=-Dvedette.transfer.seconds=120
	@$(MAKE) test-one T=FlatMemory

test-search: ## Compare searches with a brute-force scan through restarts, a failover and slot migrations. SEED=42 replays one.
	$(PRINT_SEEDS)
	@$(MAKE) test-one T=SearchOracleIT ARGS="-Dvedette.search.rounds=200 -Dvedette.sim.seed=$(or $(SEED),$(FIRST_SEED))"

test-large-quorum: ## Take a quorum group with 3 GB per server through a full sync, an AOF rewrite and a failover. Needs 20 GB of memory and 60 GB of disk.
	@$(MAKE) test-one T=LargeQuorumIT ARGS=-Dvedette.quorum.megabytes=3072

test-jobs: ## Run Lettuce, BullMQ and Celery job queues through failovers and rolling restarts. Needs root to install Celery; 4 min.
	@/usr/bin/python3 -c 'import celery, redis' 2> /dev/null \
		|| { apt-get update -q && apt-get install -y -q --no-install-recommends python3-celery python3-redis; }
	@$(MAKE) test-one T=JobQueuesIT ARGS=-Dvedette.jobs.long=true

test-load: ## Check that ten minutes of saturating load cause no failover, in a quorum group and in a cluster; 22 min.
	@$(MAKE) test-one T=HeavyLoad

test-gradle: ## Build the JUnit example with Gradle, from conda-forge unless it is on PATH, and three JUnit versions; 3 min.
	@$(TOOLS) { command -v gradle > /dev/null || { conda_install gradle=9 && PATH=$$PATH:$$prefix/bin; }; } \
		|| { echo "make test-gradle needs Gradle 9.1 or later, or micromamba." >&2; exit 1; }; $(MAKE) test-one T=GradleExample

test-embedded-soak: ## 500 embedded starts and stops without leaks, then 100 rounds of kill, partition and heal; 7 min.
	@$(MAKE) test-one T=LeakSoakIT ARGS=-Dvedette.soak.starts=500
	@$(MAKE) test-one T=FailoverSoakIT ARGS=-Dvedette.soak.rounds=100

test-hosts: ## Test network partitions between three simulated hosts. Needs root and an idle machine; 3 min.
	@$(MAKE) test-one T=ThreeHosts

test-upgrade: jars ## Upgrade a deployment under writes, in each mode, from 44afb3a, ece5beb and d3358ee (or FROM=commit) to this checkout.
	for commit in $(or $(FROM),44afb3a ece5beb d3358ee); do $(MAVEN_ENV) scripts/test-upgrade.sh $$commit || exit; done

PACKAGING_TEST = $(TOOLS) cd packaging/tests && python3 -m unittest -v $(ARGS)

test-packages: packaging-tools packages ## Test the Debian package and vedette-takeover in systemd-nspawn. Needs root. ARGS="-k name".
	$(PACKAGING_TEST) test_package test_takeover

test-image: packaging-tools image ## Test the image and the Compose file. Needs root.
	$(PACKAGING_TEST) test_image test_compose

# check.sh fetches the schemas first, because the tests move into a network namespace of their own.
test-kubernetes: packaging-tools image ## Check the Helm chart, and run each mode against a real API server. Needs root; 25 min.
	$(TOOLS) packaging/kubernetes/check.sh
	$(PACKAGING_TEST) test_rendering test_chart

test-release: packaging-tools ## Check the newest release, and run its demo on a machine without Java. Needs root.
	$(PACKAGING_TEST) test_release

##@ Packaging

# The packages contain no AOT caches of the build machine. The quick profile deletes those of the previous jars.
jars:
	$(MVN) -T 2 -DskipTests -P '!distribution,quick' -pl launcher -am package

packages: jars ## Build the archive and a Debian package. JDK=/path selects another architecture's runtime.
	packaging/deb.sh $(JDK)

image: jars ## Build a container image. BASE=image selects the base; BASE=mmdebstrap needs no registry.
	BASE=$(BASE) TAG=$(TAG) packaging/image.sh

release: ## Build all packages of the current commit, with checksums and SBOMs, in target/release. VERSION=1.2.3, BASE=image.
	$(MAVEN_ENV) BASE=$(BASE) packaging/release.sh $(VERSION)

packaging-tools: ## Install the tools for the release and the packaging tests. Needs root.
	@packaging/install-tools.sh

##@ Benchmarks

bench: ## Measure beside Valkey 9.1 and Redis 8.8, and write every published figure; needs root; 50 min.
	bench/run summary --publish $(ARGS)

bench-%: ## Run one benchmark, such as bench-quick, with ARGS. `bench/run --help` lists them.
	bench/run $* $(ARGS) $(if $(ONLY),--only '$(ONLY)')

bench/target/bench.jar: $(shell find libraries store-verticle extensions replication-verticle bench -path '*/src/main/*' -name '*.java')
	$(MVN) -DskipTests -pl bench -am package
	touch $@
