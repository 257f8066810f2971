import asyncio
import pickle
import sys
import traceback
import unittest
from unittest.mock import Mock, patch
from urllib.parse import urlsplit

from pydantic import BaseModel

from config_guardian import ConfigError, connect, from_values
from config_guardian._proxies import find_proxy
from config_guardian._settings import absolute_path

from .scripted_node import ScriptedNode, until
from .simulated_clock import SimulatedClock


class Database(BaseModel):
    port: int


class ValuesTest(unittest.TestCase):
    def test_changing_a_result_does_not_change_the_next_one(self) -> None:
        config = from_values({"shop": {"currencies": ["EUR"]}})
        config.get("shop")["currencies"].clear()
        config.bind("shop", lambda shop: shop["currencies"].clear())
        self.assertEqual(config.get("shop"), {"currencies": ["EUR"]})

    def test_a_value_is_parsed_once_for_each_change(self) -> None:
        config = from_values({"limit": 1, "other": 1})
        parse = Mock(side_effect=str)
        limit = config.bind("limit", parse)
        config.set("limit", 2)
        config.set("other", 2)
        self.assertEqual([limit.get(), limit.get(), parse.call_count], ["2", "2", 2])

    def test_no_binding_changes_until_the_whole_changeset_is_parsed(self) -> None:
        config = from_values({"server": 1, "client": 1})
        server = config.bind("server", int)
        server_while_parsing = config.bind("client", lambda _: server.get())
        config.update({"server": 2, "client": 2})
        self.assertEqual([server_while_parsing.get(), server.get()], [1, 2])

    def test_a_listener_that_exits_does_not_stop_the_others_and_can_be_removed(self) -> None:
        config = from_values({"limit": 1})
        limit = config.bind("limit", int)
        remove = limit.on_change(lambda old, new: sys.exit(1))
        limit.on_change(listener := Mock())
        with self.assertLogs("config_guardian"):
            config.set("limit", 2)
        listener.assert_called_once_with(1, 2)
        remove()
        with self.assertNoLogs("config_guardian"):
            config.set("limit", 3)

    def test_a_cancellation_in_a_parser_or_listener_is_a_failure_like_any_other(self) -> None:
        config = from_values({"limit": 1})
        limit = config.bind("limit", Mock(side_effect=[1, asyncio.CancelledError, 3]))
        limit.on_change(Mock(side_effect=asyncio.CancelledError))
        with self.assertLogs("config_guardian") as logs:
            config.set("limit", 2)
            config.set("limit", 3)
        self.assertEqual([limit.get(), len(logs.output)], [3, 2])

    def test_a_deleted_config_keeps_its_bound_value_and_is_a_failure_until_it_returns(self) -> None:
        config = from_values({"limit": 1})
        limit = config.bind("limit", int)
        with self.assertLogs("config_guardian"):
            config._store.apply(2, {"limit": None})
        self.assertEqual([limit.get(), config._store.failures], [1, {"limit": "parse"}])
        config.set("limit", 1)
        self.assertEqual(config._store.failures, {})

    def test_a_bound_config_is_pending_only_while_a_read_would_return_another_value(self) -> None:
        config = from_values({"database": {"port": 1}})
        config.bind("database", Database.model_validate).get()
        with self.assertLogs("config_guardian"):
            config.set("database", {"port": "invalid"})
        self.assertEqual(config._store.find_pending_keys(), set())
        config.set("database", {"port": 2})
        self.assertEqual(config._store.find_pending_keys(), {"database"})

    def test_closing_silences_a_listener_without_making_its_config_pending(self) -> None:
        config = from_values({"limit": 1})
        limit = config.bind("limit", int)
        limit.get()
        limit.on_change(listener := Mock())
        config.close()
        config.set("limit", 2)
        listener.assert_not_called()
        self.assertEqual(config._store.find_pending_keys(), set())

    def test_an_async_listener_is_refused_because_it_would_never_run(self) -> None:
        async def listener(old: int, new: int) -> None:
            pass

        with self.assertRaises(ConfigError):
            from_values({"limit": 1}).bind("limit", int).on_change(listener)

    def test_a_forgotten_get_does_not_turn_a_flag_on(self) -> None:
        flag = from_values({"flag": False}).bind("flag", bool)
        with self.assertRaisesRegex(TypeError, "Call its get"):
            bool(flag)

    def test_an_error_can_be_sent_to_another_process(self) -> None:
        error = pickle.loads(pickle.dumps(ConfigError("no-config", "Missing.")))
        self.assertEqual([error.code, str(error)], ["no-config", "Missing."])


class OptionsTest(unittest.TestCase):
    def test_the_string_false_does_not_turn_rollouts_on(self) -> None:
        with self.assertRaisesRegex(ConfigError, "rollouts: expected True or False"):
            connect(rollouts="false")  # type: ignore[arg-type]

    def test_a_tilde_is_the_home_directory(self) -> None:
        with patch.dict("os.environ", HOME="/home/shop"):
            self.assertEqual(str(absolute_path("~/cache.json")), "/home/shop/cache.json")


class PydanticTest(unittest.TestCase):
    def test_a_rejection_has_only_the_location_and_type_even_if_the_error_is_wrapped(self) -> None:
        def parse(banner: str) -> Database:
            try:
                return Database.model_validate({"port": 1 if banner == "first" else "hunter2"})
            except ValueError as error:
                raise RuntimeError(f"Bad config: {error}") from error

        node = ScriptedNode()
        self.addCleanup(node.stop)
        node.has_rollout = True
        with SimulatedClock().installed():
            config = connect(app="shop", urls=node.url, api_key="cfg_test")
        self.addCleanup(config.close)
        with self.assertLogs("config_guardian") as logs:
            self.assertEqual(config.bind("banner", parse).get().port, 1)
        until(lambda: any("reason" in report for report in node.reports))
        self.assertIn("/port: int_parsing", str(node.reports))
        self.assertNotIn("hunter2", str([node.reports, logs.output]))

    def test_an_invalid_value_at_startup_raises_without_quoting_it(self) -> None:
        config = from_values({"database": {"port": "hunter2"}})
        with self.assertRaises(ConfigError) as raised:
            config.bind("database", Database.model_validate)
        self.assertEqual(raised.exception.code, "invalid-value")
        self.assertNotIn("hunter2", "".join(traceback.format_exception(raised.exception)))


class ProxyTest(unittest.TestCase):
    def test_loopback_and_no_proxy_are_exceptions(self) -> None:
        direct = ["localhost", "127.0.0.2", "[::1]", "a.example", "cg.a.example", "cg:8080", "192.0.2.7"]
        proxied = ["nota.example", "cg:8081", "198.51.100.7"]
        variables = {"HTTP_PROXY": "proxy:3128", "NO_PROXY": ".a.example, cg:8080,192.0.2.0/24"}
        with patch.dict("os.environ", variables, clear=True):
            found = [host for host in direct + proxied if find_proxy(urlsplit(f"http://{host}"), None)]
        self.assertEqual(found, proxied)
