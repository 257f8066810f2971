"""Holds the values of one client, decides which one each read returns, and records the reads.

- A candidate is a new value that a rollout is trying. A read returns it instead of the published value.
- A binding is a config with a parser and listeners. It keeps its last good value if a new one cannot be parsed.
- A view is an immutable snapshot of all that a read can return.
- A startup config is one that the service has read only in its first minute, and has no listener for. It is pending
  while its current text differs from the one that was read, because only a restart will apply that.

Writers run inside `updating`, which holds the lock. They build a new view and swap it in, so readers on any thread need
no lock, and see a changeset atomically. Listeners are queued, and run on a writer's thread after it has unlocked.
"""

import json
import math
import threading
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any, Literal, NamedTuple

from ._clock import Action
from ._errors import ConfigError, describe, log
from ._overrides import Overrides
from ._wire import Config, Snapshot

Source = Literal["live", "cache", "defaults"]
Listener = Callable[[Any, Any], object]

MAX_MISSING_KEYS = 1000
# `sys.exit`, asyncio's cancellations and gevent's timeouts are not an `Exception`. In a parser or listener, they would
# end the SDK's thread, and freeze the values.
SERVICE_ERRORS = BaseException


@dataclass(frozen=True)
class Published:
    configs: Mapping[str, Config] = field(default_factory=dict)
    index: int = 0
    project: str | None = None
    source: Source = "defaults"
    confirmed_at: float = -math.inf
    unavailable: tuple[str, ...] = ()


class Parsed(NamedTuple):
    text: str
    value: Any


class Slot:
    """The parser, listeners and parsed values of one binding."""

    def __init__(self, key: str, parser: Callable[[Any], object]) -> None:
        self.key = key
        self.listeners: dict[object, Listener] = {}
        self.last_good_published: Parsed | None = None
        self._parser = parser
        self._last_parsed: Parsed | None = None

    def parse(self, text: str) -> Parsed:
        """Calls the parser once for each change, even if a candidate is validated, used and then published."""
        for known in (self._last_parsed, self.last_good_published):
            if known and known.text == text:
                return known
        self._last_parsed = Parsed(text, self._parser(json.loads(text)))
        return self._last_parsed


@dataclass(frozen=True, slots=True)
class View:
    # The JSON text of each config, by key, and the parsed value of each binding.
    texts: Mapping[str, str]
    bound: Mapping[Slot, Parsed]
    # Only the first read of each config in a view is recorded, so that all others stay fast.
    noted_keys: set[str] = field(default_factory=set)

    def find_text(self, key: str, slot: Slot | None) -> str | None:
        """Returns the text that a read yields. A binding keeps its last good text if the current one is invalid."""
        return self.bound[slot].text if slot else self.texts.get(key)


class Read(NamedTuple):
    # None for a read without a binding.
    slot: Slot | None
    # None if the config was missing.
    text: str | None


class Store:
    def __init__(self, defaults: Mapping[str, str]) -> None:
        self.defaults = defaults
        self.overrides: Overrides | None = None
        self.published = Published()
        self.candidates: Mapping[str, str] = {}
        self.view = View(defaults, {})
        # This lags behind the published index until the listeners have returned.
        self.applied_index = 0
        # The configs whose current values the service could not apply.
        self.failures: dict[str, Literal["parse", "listener"]] = {}
        # The configs that the service has ever read or bound.
        self.used_keys: set[str] = set()
        # The keys of the candidates that the service has yet to read. A rollout waits for those reads.
        self.unread_candidates: set[str] = set()
        # A closed client keeps its listeners, because its last reports depend on them.
        self.calls_listeners = True
        self.is_starting = True
        # The last read of each config that has been read only during the startup.
        self._startup_reads: dict[str, Read] = {}
        # `Rollouts` sets these two callbacks. The second rejects a candidate, which removes it from `candidates`.
        self.on_candidate_read: Action = lambda: None
        self.on_candidate_failed: Callable[[str, str], object] = lambda key, reason: None
        # `Session` sets these two. The first is called before the listeners of an update, and the second after them.
        self.on_changed: Action = lambda: None
        self.on_applied: Action = lambda: None
        self._notifications: deque[Action] = deque()
        self.renew_locks()

    def renew_locks(self) -> None:
        """After a fork, a thread that no longer exists may hold the old ones."""
        self._lock = threading.RLock()
        # This is held while a queued action runs, so that they run one at a time.
        self._notifying = threading.Lock()
        # The number of nested `updating` blocks.
        self._depth = 0

    @contextmanager
    def updating(self) -> Iterator[None]:
        """Serializes writers. Listeners run afterwards, in order and without the lock, so they may use the client."""
        is_outermost = False
        try:
            with self._lock:
                is_outermost = self._depth == 0
                self._depth += 1
                try:
                    yield
                finally:
                    self._depth -= 1
        finally:
            if is_outermost:
                self._notify()

    def after_listeners(self, action: Action) -> None:
        self._notifications.append(action)

    def note_read(self, view: View, key: str, slot: Slot | None) -> None:
        """Records a read, on the reader's thread and without a lock."""
        if not self._note_use(key):
            return
        # The key is noted before the read is recorded. If another thread clears the set in between, as at the end of
        # the startup, the next read is recorded again.
        view.noted_keys.add(key)
        text = view.find_text(key, slot)
        if self.is_starting:
            self._startup_reads[key] = Read(slot, text)
        else:
            self._startup_reads.pop(key, None)
        # This may have overwritten another thread's read of a newer view, so the next read must be recorded again.
        if view is not self.view:
            self.view.noted_keys.discard(key)
        if key in self.unread_candidates and text == self.candidates.get(key):
            self.unread_candidates.discard(key)
            self.on_candidate_read()

    def expect_candidate_reads(self, keys: Iterable[str]) -> None:
        self.unread_candidates.update(keys)
        self.view.noted_keys.clear()

    def end_startup(self) -> None:
        self.is_starting = False
        self.view.noted_keys.clear()

    def is_startup_config(self, key: str) -> bool:
        return key in self._startup_reads and not self.has_listener(key)

    def find_pending_keys(self) -> set[str]:
        """Returns the startup configs for which a read would now yield another text than the last one did."""
        # The reads are copied first, so that none of them is newer than the view.
        reads = self._startup_reads.copy()
        view = self.view
        changed = (key for key, read in reads.items() if read.text != view.find_text(key, read.slot))
        return set(filter(self.is_startup_config, changed))

    def published_text(self, key: str) -> str | None:
        config = self.published.configs.get(key)
        return config.text if config else self.defaults.get(key)

    def are_published(self, candidates: Mapping[str, str]) -> bool:
        return all(text == self.published_text(key) for key, text in candidates.items())

    def has_listener(self, key: str) -> bool:
        return any(slot.key == key and slot.listeners for slot in self.view.bound)

    def require_text(self, view: View, key: str) -> str:
        text = view.texts.get(key)
        if text is not None:
            return text
        if key in self.published.unavailable:
            raise ConfigError("unavailable", f"No node can decrypt the secrets of {key}. Correct their SECRETS_KEYS.")
        raise ConfigError("no-config", f"Config {key!r} does not exist or is not permitted, and has no default.")

    def load(self, snapshot: Snapshot, now: float, source: Source = "live") -> None:
        """Replaces all configs. The index may be lower than before, as after a restore."""
        with self.updating():
            # Another project's values must not be kept. The values of a fallback have no project, and may be kept.
            old = self.published if self.published.project in (snapshot.project, None) else Published()
            retained = {key: old.configs[key] for key in snapshot.unavailable if key in old.configs}
            self.published = Published(
                configs=snapshot.configs | retained,
                # A partial snapshot is not complete up to its index.
                index=old.index if snapshot.unavailable else snapshot.log_index,
                project=snapshot.project,
                source=source,
                confirmed_at=old.confirmed_at if retained else now - snapshot.age,
                unavailable=snapshot.unavailable,
            )
            self.refresh()

    def load_fallback(self, configs: Mapping[str, Config]) -> None:
        """Without an index and a project, these are never cached, and the first response of a node replaces them."""
        with self.updating():
            self.published = Published(configs, source="cache")
            self.refresh()

    def apply(self, index: int, changes: Mapping[str, Config | None]) -> None:
        """Applies one log entry, unless it was applied before."""
        with self.updating():
            if index <= self.published.index:
                return
            configs = {key: config for key, config in {**self.published.configs, **changes}.items() if config}
            self.published = replace(self.published, configs=configs, index=index, source="live")
            self.refresh()

    def advance(self, index: int) -> None:
        with self.updating():
            self.published = replace(self.published, index=max(index, self.published.index))
            self.after_listeners(partial(self._mark_applied, self.published.index))

    def confirm(self, at: float) -> None:
        with self.updating():
            self.published = replace(self.published, source="live", confirmed_at=max(at, self.published.confirmed_at))

    def validate(self, key: str, text: str) -> str | None:
        """Returns the reason if a binding rejects the candidate."""
        try:
            for slot in self.view.bound:
                if slot.key == key:
                    slot.parse(text)
        except SERVICE_ERRORS as error:
            return f"Validation failed: {describe(error)}"
        return None

    def bind(self, slot: Slot) -> None:
        with self.updating():
            self._note_use(slot.key)
            text = self.require_text(self.view, slot.key)
            try:
                parsed = slot.parse(text)
            except Exception as error:
                if not self._is_candidate(slot.key, text):
                    self.failures[slot.key] = "parse"
                    self.on_applied()
                    raise ConfigError("invalid-value", f"Cannot parse {slot.key}: {describe(error)}") from None
                self.on_candidate_failed(slot.key, f"Validation failed: {describe(error)}")
                # The rejection has removed the candidate, so this binds the published value.
                self.bind(slot)
                return
            if not self._is_candidate(slot.key, text):
                slot.last_good_published = parsed
            self.view = View(self.view.texts, {**self.view.bound, slot: parsed})

    def refresh(self) -> None:
        """Rebuilds the view from the published configs and the candidates. Call it while `updating`."""
        old = self.view
        texts = self._merge_texts()
        for key in list(self.failures):
            if texts.get(key) != old.texts.get(key):
                del self.failures[key]
        bound = dict(old.bound)
        for slot in old.bound:
            if texts.get(slot.key) != old.texts.get(slot.key):
                parsed = self._parse(slot, texts.get(slot.key))
                fallback = slot.last_good_published or bound[slot]
                bound[slot] = parsed or fallback
            if not self._is_candidate(slot.key, bound[slot].text):
                slot.last_good_published = bound[slot]
        # A parser may have added a binding meanwhile, so the current view's bindings are included.
        self.view = View(texts, {**self.view.bound, **bound})
        self._queue_notifications(old, bound)

    def _queue_notifications(self, old: View, bound: Mapping[Slot, Parsed]) -> None:
        """Queues the listeners of the changed bindings, between the two callbacks of an update."""
        # The lambdas look the callbacks up when they run, because a new session may have replaced them by then.
        self._notifications.append(lambda: self.on_changed())
        for slot, before in old.bound.items():
            if bound[slot].text != before.text:
                self._notifications.append(partial(self._call_listeners, slot, before, bound[slot]))
        self.after_listeners(partial(self._mark_applied, self.published.index))
        self.after_listeners(lambda: self.on_applied())

    def _merge_texts(self) -> dict[str, str]:
        """In rising precedence: defaults, published values, local overrides and candidates."""
        published_texts = {key: config.text for key, config in self.published.configs.items()}
        texts = {**self.defaults, **published_texts}
        if self.overrides:
            self.overrides.apply(texts)
        texts.update(self.candidates)
        return texts

    def _note_use(self, key: str) -> bool:
        """Returns False if too many missing configs are known. A service may build keys from its callers' input."""
        if key in self.view.texts or len(self.used_keys) < len(self.view.texts) + MAX_MISSING_KEYS:
            self.used_keys.add(key)
        return key in self.used_keys

    def _is_candidate(self, key: str, text: str) -> bool:
        return text == self.candidates.get(key) and text != self.published_text(key)

    def _parse(self, slot: Slot, text: str | None) -> Parsed | None:
        if text is None:
            log.warning("%s was deleted, so its binding keeps the last good value.", slot.key)
            self.failures[slot.key] = "parse"
            return None
        try:
            return slot.parse(text)
        except SERVICE_ERRORS as error:
            log.error("Cannot parse %s, so its binding keeps the last good value: %s", slot.key, describe(error))
            self.failures[slot.key] = "parse"
            return None

    def _mark_applied(self, index: int) -> None:
        self.applied_index = index

    def _notify(self) -> None:
        """Runs the queued actions in order, unless another call is already doing that."""
        notifying = self._notifying
        while self._notifications and notifying.acquire(blocking=False):
            try:
                if self._notifications:
                    self._notifications.popleft()()
            finally:
                notifying.release()

    def _call_listeners(self, slot: Slot, before: Parsed, after: Parsed) -> None:
        if not self.calls_listeners:
            return
        for listener in slot.listeners.copy().values():
            try:
                listener(before.value, after.value)
            except SERVICE_ERRORS as error:
                log.error("A listener for %s failed: %s", slot.key, describe(error))
                if self._is_candidate(slot.key, after.text):
                    self.on_candidate_failed(slot.key, f"A listener failed: {describe(error)}")
                elif self.view.texts.get(slot.key) == after.text:
                    self.failures[slot.key] = "listener"
