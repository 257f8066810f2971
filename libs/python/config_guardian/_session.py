"""Creates, starts and stops the threads, sockets and counters of one client in one process.

A forked worker gets a new session, which continues with the same values. A session takes part if it identifies itself
to the nodes, sends reports and gets candidates, the new values that rollouts try. It ends with a goodbye, a last report
without which the nodes assume a crash. A session that does not take part only follows the published values.
"""

import threading
from functools import partial

from ._cache import CacheFile
from ._change_health import ChangeHealth
from ._clock import Clock, Job, start_thread
from ._connection import Connection, warn_unavailable
from ._errors import ConfigError, log
from ._http import IDLE_TIMEOUT, NodeError, Transport, with_query
from ._initial_read import InitialRead
from ._pending_restarts import PendingRestarts
from ._reports import AppliedReports, Reporter
from ._rollouts import Rollouts
from ._settings import Settings
from ._signals import Signals
from ._store import Store
from ._stream import Stream
from ._trial_reports import TrialReports
from ._wire import Config
from ._workers import Pool

# A proxy that buffers streams delays the start by this much.
MAX_CANDIDATE_WAIT = 2
MAX_CATCH_UP_WAIT = 0.5
CLOSE_TIMEOUT = 2
# This many of the longest config keys fit into a URL that proxies accept.
MAX_KEYS_PER_CHECK = 25
CHECK_RETRY_DELAY = 30


class Session:
    def __init__(self, settings: Settings, store: Store, clock: Clock, pool: Pool | None, takes_part: bool) -> None:
        self.takes_part = takes_part
        self.signals = Signals(clock)
        self.transport = transport = Transport(settings, clock)
        self._settings = settings
        self._store = store
        self._clock = clock
        self._pool = pool
        self._reporter = reporter = Reporter(settings, transport, clock, pool)
        history = self.signals.history
        self._restarts = restarts = PendingRestarts(store, clock, is_reported=settings.rollouts)
        self._applied = applied = AppliedReports(
            store, history, restarts, reporter, transport, clock, reports_failures=settings.rollouts
        )
        self._trial_reports = TrialReports(store, restarts, reporter, clock)
        self._rollouts = rollouts = Rollouts(store, history, self._trial_reports, clock, reporter.warm_up_started_at)
        self._health = health = ChangeHealth(store, history, restarts, reporter, clock)
        # This is set once the first stream has caught up, or has failed.
        self._settled = threading.Event()
        headers = reporter.headers if takes_part else {}
        stream = Stream(settings, store, transport, headers, applied, rollouts, health, restarts, clock, self._settled)
        self._connection = Connection(stream, self._on_key_accepted)
        self._cache = CacheFile(settings.cache_file, settings, store, clock) if settings.cache_file else None
        self._defaults_check = Job("defaults", clock, self._check_defaults)
        self._accepted_key: str | None = None
        # True from a start with cached values until a node's values are applied.
        self._is_catching_up = False
        # This lock is never released, so that only the first call of `close` does the work.
        self._closing = threading.Lock()
        self._closed = threading.Event()

    def load(self, deadline: float) -> bool:
        """Loads the first values from a node, a file or the defaults. Returns whether a quorum responded."""
        self._check_tls_files()
        if self._cache and (cached := self._cache.read()):
            self._store.load(cached, self._clock.now(), "cache")
        fallback = self._settings.fallback
        fallback_configs = fallback.read(self._find_keys_without_default()) if fallback else None
        read = InitialRead(self._settings, self.transport, self._clock)
        read.run(deadline)
        # A request that has outlasted the deadline may still set `read.confirmed`, so it is read only once.
        confirmed = read.confirmed
        if confirmed:
            self._store.load(confirmed, self._clock.now())
        elif read.local and read.local.log_index >= self._store.published.index:
            self._store.load(read.local, self._clock.now())
        else:
            self._start_without_node(read, fallback_configs)
        if fallback and fallback_configs and self._store.published.source == "live":
            fallback.check_against_node(fallback_configs, self._store.published.configs)
        return confirmed is not None

    def start(self, previous: Session | None = None) -> None:
        """Starts the timers and the watch thread. `previous` is the session that this one replaces."""
        self._store.on_applied = self._on_applied
        self._store.on_changed = self._save_missed_changes
        if not self.takes_part:
            self._applied.stop()
        self.signals.ticker.start()
        self._restarts.start(previous._restarts if previous else None)
        if self._cache and previous:
            self._cache.schedule_write()
        elif self._cache:
            # The first write is not delayed, because a signal may end the process right after `connect`.
            self._cache.write()
        start_thread("watch", self._connection.run)

    def wait_for_candidates(self, deadline: float) -> None:
        """A service that reads its configs only at startup must get the candidates too."""
        if self.takes_part and self._settings.rollouts:
            self._clock.wait(self._settled, min(MAX_CANDIDATE_WAIT, deadline - self._clock.now()))

    def create_successor(self, is_forked: bool, takes_part: bool) -> Session:
        """A pool is the workers of one supervisor. After a fork, this session's process is that supervisor."""
        pool = Pool(self._reporter.client_id, self._reporter.warm_up_started_at) if is_forked else self._pool
        return Session(self._settings, self._store, Clock(), pool, takes_part)

    def resume(self, previous: Session) -> None:
        """Continues with the values of the previous session, which may have been in the middle of an update."""
        with self._store.updating():
            self.start(previous)
            self._rollouts.inherit(previous._rollouts, keeps_candidates=self.takes_part)
            self._store.refresh()
        # A worker may have been idle for hours since its fork.
        if self._clock.now() - self._store.published.confirmed_at > IDLE_TIMEOUT:
            self._clock.wait(self._settled, MAX_CATCH_UP_WAIT)

    def close(self, says_goodbye: bool) -> None:
        """Sends the last reports on another thread, so that the caller waits for at most CLOSE_TIMEOUT."""
        deadline = self._clock.now() + CLOSE_TIMEOUT
        if self._closing.acquire(blocking=False):
            leave = partial(self._leave, says_goodbye, deadline)
            try:
                start_thread("close", leave)
            except RuntimeError:
                # The process is at its limit of threads.
                leave()
            if self._cache:
                self._cache.close()
        self._clock.wait(self._closed, deadline - self._clock.now())

    def _leave(self, says_goodbye: bool, deadline: float) -> None:
        try:
            for part in (self._rollouts, self._health, self._restarts, self._applied, self._defaults_check):
                part.stop()
            reports_deadline = deadline - CLOSE_TIMEOUT / 2
            has_delivered_rejections = self._trial_reports.send_last(reports_deadline)
            self._health.send(reports_deadline)
            # A stream that opened after the goodbye would be listed as a lost instance.
            self._connection.stop()
            # If no node knows that a candidate was rejected, the instance must look lost, which halts the rollout too.
            if self.takes_part and says_goodbye and has_delivered_rejections:
                self._applied.send_goodbye(deadline)
            self.signals.ticker.stop()
            # A closed client cannot learn of a halt.
            self._rollouts.offer([])
        finally:
            self._closed.set()

    def _check_tls_files(self) -> None:
        if self._settings.ca or self._settings.cert:
            try:
                self.transport.load_tls_context()
            except OSError as error:
                raise ConfigError("invalid-option", f"ca, cert or cert_key: expected PEM files: {error}") from None

    def _find_keys_without_default(self) -> list[str]:
        return [key for key in self._settings.keys or [] if key not in self._store.defaults]

    def _start_without_node(self, read: InitialRead, fallback_configs: dict[str, Config] | None) -> None:
        """Starts from the first that is usable: the cache file, the fallback file, a partial read, or the defaults."""
        reasons = "; ".join(map(str, read.errors.copy().values())) or "no node responded in time"
        defaults = self._store.defaults
        without_default = self._find_keys_without_default()
        # Unlike an outage, a missing permission never ends by itself.
        if read.is_not_permitted:
            raise ConfigError("invalid-option", reasons)
        if self._store.published.source == "cache":
            self._is_catching_up = True
            log.warning("Started with cached values, which may be stale: %s", reasons)
            return
        if (fallback := self._settings.fallback) and fallback_configs:
            # A deployment with a wrong key must fail, or it would run unlisted and never get an update.
            if not read.is_rejected:
                keys = self._settings.keys or fallback_configs
                self._store.load_fallback({key: fallback_configs[key] for key in keys if key in fallback_configs})
                log.warning("Started with the values in %s, which may be stale: %s", fallback.path, reasons)
                return
            log.warning("Not using the fallback file, because the nodes reject the API key.")
        if read.partial:
            self._store.load(read.partial, self._clock.now())
            warn_unavailable(read.partial.unavailable)
        elif defaults and not without_default:
            log.warning("Started with the defaults: %s", reasons)
        else:
            missing = f"no defaults for {', '.join(without_default)}" if defaults else "no defaults"
            problem = f"Cannot load the configs from any node, and there are no cached values and {missing}"
            raise ConfigError("no-values", f"{problem}: {reasons}")

    def _save_missed_changes(self) -> None:
        """A listener may end the process, and the next start must not deliver the same change to it again."""
        if self._cache and self._is_catching_up:
            self._cache.write()

    def _on_applied(self) -> None:
        if self._store.published.confirmed_at >= self._reporter.started_at:
            self._is_catching_up = False
        self._applied.schedule()
        if self._cache:
            self._cache.schedule_write()

    def _on_key_accepted(self) -> None:
        if self._accepted_key == self._settings.api_key.value:
            return
        self._accepted_key = self._settings.api_key.value
        # The cache file records the key that it was written with.
        if self._cache:
            self._cache.schedule_write()
        if self._store.defaults and not self._settings.keys:
            self._defaults_check.schedule()

    def _check_defaults(self) -> None:
        """Warns about defaults for configs that the API key does not permit.

        A read of the whole project silently omits such configs, but a read that names one fails.
        """
        published = self._store.published
        readable = published.configs if published.project == self._settings.api_key.project else {}
        missing = [key for key in self._store.defaults if key not in readable]
        for start in range(0, len(missing), MAX_KEYS_PER_CHECK):
            path = with_query("/v1/read", missing[start : start + MAX_KEYS_PER_CHECK])
            try:
                with self.transport.open(self.transport.nodes[0], path, {}, IDLE_TIMEOUT):
                    pass
            except NodeError as error:
                if error.is_not_permitted:
                    log.warning("Some configs will keep their defaults, whatever is published: %s", error)
                elif error.code is None or error.status not in (400, 401, 403, 404):
                    self._defaults_check.schedule(CHECK_RETRY_DELAY)
