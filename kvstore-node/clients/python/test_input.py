"""Tests arguments and variables as people write them, and the advice in errors."""

import json
import os
import ssl
import tempfile
from datetime import timedelta
from unittest import mock

from paxoskv import Client, ConditionFailed, KVError, LockTimeout, Unavailable
from test_operations import NUMBERS, WithAnswers, ok
from test_paxoskv import problem

COUNT = ok({"count": 0})
LEASE = ok({"id": "ab"})


class EndpointTest(WithAnswers):
    def test_usual_forms(self) -> None:
        for given, expected in [
            ("a:1", ["http://a:1"]),
            ("[::1]:4000/", ["http://[::1]:4000"]),
            ("\ufeffa:1, https://b:2,\r\n", ["http://a:1", "https://b:2"]),
            ("a:1\nb:2", ["http://a:1", "http://b:2"]),
            ([" a:1\n"], ["http://a:1"]),
            ("http://ann:secret@a:1", ["http://a:1"]),
        ]:
            self.assertEqual(expected, Client(given).endpoints)
        self.assertIsNone(Client(self.node.url.upper()).get("k"))
        self.assertIsNone(Client(self.node.url.removeprefix("http://")).get("k"))

    def test_an_ssl_context_makes_https_the_default(self) -> None:
        client = Client("a:1,http://b:2", ssl_context=ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))
        self.assertEqual(["https://a:1", "http://b:2"], client.endpoints)

    def test_an_absolute_name_keeps_its_dot_only_for_dns(self) -> None:
        context = mock.Mock()
        context.wrap_socket.side_effect = ssl.SSLError("rejected")
        dns = mock.patch("socket.getaddrinfo", return_value=[(0, 0, 0, "", ("127.0.0.1", 1))])
        with dns as resolve, mock.patch("socket.create_connection"), self.assertRaises(Unavailable):
            Client("https://localhost.:1", ssl_context=context).get("k")
        self.assertEqual(("localhost.", 1), resolve.call_args.args)
        self.assertEqual("localhost", context.wrap_socket.call_args.kwargs["server_hostname"])

    def test_an_ipv6_address_is_verified_without_brackets_and_zone(self) -> None:
        context = mock.Mock()
        context.wrap_socket.side_effect = ssl.SSLError("rejected")
        for host in "[::1]", "[::1%1]":
            with mock.patch("socket.create_connection"), self.assertRaises(Unavailable):
                Client(f"https://{host}:1", ssl_context=context).get("k")
            self.assertEqual("::1", context.wrap_socket.call_args.kwargs["server_hostname"])

    def test_invalid_forms(self) -> None:
        for url in ("a:70000", "::1:4000", "http:/a:1", "unix:///a", "http://[a", "a:1/api/v1/kv", "u:secret@a:x"):
            with self.subTest(url), self.assertRaisesRegex(ValueError, "invalid endpoint") as caught:
                Client(url)
            self.assertNotIn("secret", str(caught.exception))

    def test_a_wrong_path_is_not_a_missing_key(self) -> None:
        client = Client(self.node.url + "/api/v1")
        for request in client.get, client.delete, client.count, client.watch:
            with self.assertRaisesRegex(KVError, "remove the path '/api/v1' from the endpoint"):
                request("k")

    def test_the_grpc_port_is_named(self) -> None:
        for answer in (404, {}, b"404 page not found\n"), (405, {}, b"Method Not Allowed\n"):
            self.answer_with(answer)
            with self.assertRaisesRegex(KVError, "use the HTTP port .* not its gRPC"):
                self.client.put("k", "v")

    def test_a_wrong_scheme_is_named(self) -> None:
        self.node.finish_request = lambda request, address: request.recv(65536) and request.sendall(b"HTTP/1.1 400 \n")
        with self.assertRaisesRegex(Unavailable, "must start with http://"):
            Client(self.node.url.replace("http", "https"), ssl_context=ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)).get("k")
        self.node.finish_request = lambda request, address: request.recv(65536)
        with self.assertRaisesRegex(Unavailable, "must start with https://"):
            self.client.get("k")


class DurationTest(WithAnswers):
    def test_units(self) -> None:
        given = [90, 90.0, "90", " 90s\n", "1m30s", "1M 30S", "1.5m", "90000ms", "0.025h", timedelta(seconds=90)]
        self.answer_with(*[LEASE] * len(given), (200, {"ETag": '"2"'}, b""))
        for ttl in given:
            self.client.grant_lease(ttl)
        self.client.put("k", "v", ttl="1d")

        self.assertEqual([{"ttl": "90"}] * len(given), self.bodies[:-1])
        self.assertEqual("PUT /api/v1/kv/k?ttl=86400", self.node.requests[-1])

    def test_invalid_durations(self) -> None:
        for ttl in ("", "ten", "1m30", "-5s", "1,5s", "500ms", 1.5, True, float("nan"), float("inf")):
            with self.subTest(ttl), self.assertRaisesRegex(ValueError, "invalid ttl"):
                self.client.grant_lease(ttl)
        for timeout in (0, -1, "soon"):
            with self.subTest(timeout), self.assertRaisesRegex(ValueError, "invalid timeout"):
                Client(timeout=timeout)
        self.assertEqual([], self.node.requests)

    def test_no_timeout(self) -> None:
        self.assertIsNone(Client(self.node.url, timeout=None).get("k"))


class LoginTest(WithAnswers):
    def logins(self) -> list[str | None]:
        return [headers.get("Authorization") for headers in self.headers]

    def test_a_user_with_a_colon_gets_a_token_and_renews_it(self) -> None:
        self.answer_with(ok({"token": "A"}), COUNT, problem(401, "invalid_token"), ok({"token": "B"}), COUNT)
        client = Client(self.node.url, user="team:ann", password="secret")

        self.assertEqual([0, 0], [client.count(), client.count()])

        self.assertEqual({"user": "team:ann", "password": "secret"}, self.bodies[0])
        self.assertEqual([None, "Bearer A", "Bearer A", None, "Bearer B"], self.logins())

    def test_a_user_with_a_colon_watches_after_authentication_is_enabled(self) -> None:
        event = b'id: 5\ndata: {"revision": "5", "changes": [{"type": "delete", "key": "k"}]}\n\n'
        disabled, required = problem(409, "auth_not_enabled"), problem(401, "login_required")
        self.answer_with(disabled, required, ok({"token": "A"}), (200, {}, event))

        self.assertEqual(5, next(Client(self.node.url, user="team:ann", password="secret").watch("k")).revision)
        self.assertEqual([None, None, None, "Bearer A"], self.logins())

    def test_a_user_with_a_colon_works_without_authentication(self) -> None:
        for rejection in problem(409, "auth_not_enabled"), problem(403, "permission_denied"):
            self.answer_with(rejection, COUNT)
            self.assertEqual(0, Client(self.node.url, user="team:ann", password="secret").count())

    def test_a_wrong_password_is_tried_once(self) -> None:
        for user in ("ann", "team:ann"):
            self.answer_with(problem(401, "login_failed"))
            with self.assertRaisesRegex(KVError, "login_failed"):
                Client(self.node.url, user=user, password="wrong").put("k", "v")
        self.assertEqual(["PUT /api/v1/kv/k", "POST /api/v1/auth/login"], self.node.requests)

    def test_a_login_in_the_url_and_a_token_from_a_file(self) -> None:
        self.answer_with(COUNT, COUNT)
        Client(self.node.url.replace("//", "//alice:a%3Ab@")).count()
        Client(self.node.url, token="\ufeffT\r\n").count()

        self.assertEqual(["Basic YWxpY2U6YTpi", "Bearer T"], self.logins())
        self.assertRaisesRegex(ValueError, "different logins", Client, "a:1@h,b:2@i")

    def from_env(self, arguments: dict[str, str] | None = None, **variables: str) -> Client:
        with mock.patch.dict(os.environ, {f"PAXOSKV_{name}": value for name, value in variables.items()}, clear=True):
            self.assertEqual(["http://localhost:4000"], Client().endpoints)
            return Client.from_env(**(arguments or {}))

    def test_new_connections_use_a_replaced_certificate(self) -> None:
        old, new = mock.Mock(), mock.Mock()
        with (
            tempfile.NamedTemporaryFile() as file,
            mock.patch("ssl.create_default_context", side_effect=[old, ssl.SSLError("half written"), new]),
            mock.patch("paxoskv._SecureLink", side_effect=ConnectionRefusedError) as connect,
        ):
            os.utime(file.name, (1, 1))
            client = self.from_env(ENDPOINTS="https://127.0.0.1:1", CERT=file.name)
            for changed in 1, 2, 2, 2:
                os.utime(file.name, (changed, changed))
                self.assertRaises(Unavailable, client.count)

        self.assertEqual([old, old, new, new], [call.kwargs["context"] for call in connect.call_args_list])

    def test_variables(self) -> None:
        self.answer_with(*[COUNT] * 4)
        url = self.node.url + "\r\n"
        self.from_env(ENDPOINTS=url, USER="alice:a:b", TIMEOUT="1m", TOKEN="").count()
        self.from_env(ENDPOINTS=url, USER="alice", PASSWORD="a:b\n").count()
        self.from_env({"token": "T"}, ENDPOINTS=url, USER="alice:a:b").count()
        self.from_env(ENDPOINTS=url, PORT="tcp://a:1", JAVA_OPTS="", TLS_CERT="c", TLS_KEY="k", CONTEXT="c").count()

        self.assertEqual(["Basic YWxpY2U6YTpi", "Basic YWxpY2U6YTpi", "Bearer T", None], self.logins())

    def test_ignored_variables_that_cannot_misdirect_a_request(self) -> None:
        self.assertEqual(["http://a:1"], self.from_env(ENDPOINTS="http://a:1", CACERT="").endpoints)
        self.assertEqual(["http://a:1"], self.from_env({"endpoints": "a:1"}, CONTEXT="test").endpoints)

    def test_invalid_variables(self) -> None:
        for variables, message in [
            ({"ENDPOINT": "a:1"}, "did you mean PAXOSKV_ENDPOINTS"),
            ({"endpoints": "a:1"}, "did you mean PAXOSKV_ENDPOINTS"),
            ({"CA_CERT": "a"}, "did you mean PAXOSKV_CACERT"),
            ({"USERNAME": "a"}, "did you mean PAXOSKV_USER"),
            ({"TOEKN": "a"}, "did you mean PAXOSKV_TOKEN"),
            ({"ENDPOINTS": " "}, "PAXOSKV_ENDPOINTS is empty"),
            ({"CONTEXT": "test"}, "cannot use PAXOSKV_CONTEXT"),
            ({"ENDPOINTS": "a:1", "CACERT": ""}, "PAXOSKV_CACERT is empty"),
            ({"TIMEOUT": "soon"}, "invalid PAXOSKV_TIMEOUT 'soon'"),
            ({"CACERT": __file__}, "cannot read .* PAXOSKV_CACERT"),
            ({"KEY": "a"}, "requires PAXOSKV_CERT"),
            ({"USER": "a", "TOKEN": "b"}, "exclude each other"),
        ]:
            with self.subTest(variables), self.assertRaisesRegex(ValueError, message):
                self.from_env(**variables)


class AdviceTest(WithAnswers):
    def test_a_failed_condition_names_arguments_and_no_headers(self) -> None:
        body = json.dumps({"code": "precondition_failed", "detail": "use If-None-Match: *"}).encode()
        changed, missing = (412, {"ETag": '"7"'}, body), (412, {}, body)
        for answer, arguments, message in [
            (changed, {"if_revision": 5}, "the key 'k' has revision 7, not 5; .* if_revision"),
            (changed, {"if_absent": True}, "the key 'k' exists already"),
            (missing, {"if_revision": 5}, "the key 'k' does not exist .* if_absent=True"),
        ]:
            self.answer_with(answer)
            with self.assertRaisesRegex(ConditionFailed, message) as caught:
                self.client.put("k", "v", **arguments)
            self.assertNotIn("Match", str(caught.exception))

    def test_other_problems_name_arguments(self) -> None:
        for status, code, advice in [
            (401, "login_required", "give Client a user"),
            (410, "compacted", r"snapshot\(\)"),
            (414, "uri_too_long", r"txn\(\)"),
            (504, "timed_out", "stale=True"),
        ]:
            self.answer_with(problem(status, code))
            self.assertRaisesRegex(KVError, advice, self.client.get, "k")

    @staticmethod
    def queue(**owner: str) -> tuple[int, dict[str, str], bytes]:
        waiting = {"key": "backup/ab", "lease": "ab", **NUMBERS, "create_revision": "9"}
        return ok({"items": [waiting, {"key": "backup/last", **NUMBERS, **owner}]})

    def test_a_timeout_names_what_blocks_the_lock(self) -> None:
        for queue, message in [
            (self.queue(), "the key 'backup/last' has no lease and blocks the lock 'backup'"),
            (self.queue(lease="cd"), "^another client holds the lock 'backup'$"),
        ]:
            self.answer_with(LEASE, problem(409, "locked"), queue, ok({}))
            with self.assertRaisesRegex(LockTimeout, message), self.client.lock("backup", ttl="1h", timeout="0s"):
                self.fail("the lock is not free")

    def test_a_wait_for_a_lock_continues_with_renewed_credentials(self) -> None:
        client = Client(self.node.url, token=lambda: "T")
        for lapse in problem(401, "invalid_token"), (503, {}, b'{"code": "not_serving", "outcome": "none"}'):
            self.answer_with(LEASE, lapse, lapse, ok({"revision": "9"}), ok({}))
            with client.lock("backup", ttl="1h") as lock:
                self.assertEqual(9, lock.revision)
        self.answer_with(LEASE, problem(401, "invalid_token"), ok({}))
        with self.assertRaisesRegex(KVError, "invalid_token"), Client(self.node.url, token="T").lock("a", ttl="1h"):
            self.fail("nothing renews the token")

    def test_an_endless_wait_behind_a_key_without_a_lease_is_logged(self) -> None:
        self.answer_with(LEASE, problem(409, "locked"), self.queue(), ok({"revision": "9"}), ok({}))
        with self.assertLogs("paxoskv") as log, self.client.lock("backup", ttl="1h") as lock:
            self.assertEqual(9, lock.revision)
        self.assertIn("'backup/last' has no lease", log.output[0])
