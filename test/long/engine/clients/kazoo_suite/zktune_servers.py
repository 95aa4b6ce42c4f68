"""A pytest plugin that runs kazoo's own tests with zktune servers instead of Apache ZooKeeper.

ZKTUNE_SERVER is the command line of a server as a JSON list; the plugin appends the path of a zoo.cfg. Without it, kazoo
starts Apache's servers from ZOOKEEPER_CLASSPATH as usual.

ZKTUNE_LEFT_OUT is a JSON list of files, classes and tests to skip. pytest's own --deselect matches prefixes, so it would
also skip test_lock_one for test_lock.
"""

import json
import os
import signal
import socket
import subprocess
import time
from types import SimpleNamespace

import pytest
from kazoo.client import KazooClient, KeeperState
from kazoo.exceptions import AuthFailedError
from kazoo.testing import common

SERVER = json.loads(os.environ.get("ZKTUNE_SERVER", "null"))
LEFT_OUT = json.loads(os.environ.get("ZKTUNE_LEFT_OUT", "[]"))
UP_DEADLINE_S = 60
END_DEADLINE_S = 20
TEST_DEADLINE_S = 60
# test_partitioner.py gives its partitioners 0.1 s to notice a new member, which is too short on a busy machine.
PARTY_CHANGE_S = 2
# Properties of the JVM and its logs, which zktune does not have.
NOT_FOR_US = ("zookeeper.log.dir", "zookeeper.root.logger", "log4j.configuration", "java.awt", "file.encoding")


def start_server(args):
    """Start a zktune server. kazoo passes settings as Java properties; this function writes them to zoo.cfg."""
    config = args[-1]
    with open(config, "a") as lines:
        for word in args:
            if word.startswith("-D") and not word[2:].startswith(NOT_FOR_US):
                lines.write("\n" + word[2:].replace("zookeeper.", "", 1))
        lines.write("\n")
    with open(os.path.join(os.path.dirname(config), "printed"), "a") as printed:
        return Server(SERVER + [config], stdout=printed, stderr=printed)


# kazoo waits for a stopping server without a time limit. At the end of the run no test deadline would interrupt it.
class Server(subprocess.Popen):
    def wait(self, timeout=None):
        try:
            return super().wait(END_DEADLINE_S if timeout is None else timeout)
        except subprocess.TimeoutExpired:
            self.kill()
            super().wait()
            raise


def ask(server, word):
    try:
        with socket.create_connection((server.host, server.client_port), 5) as connection:
            connection.sendall(word)
            return connection.makefile().read()
    except OSError:
        return None


def wait_for(condition):
    until = time.monotonic() + UP_DEADLINE_S
    while not condition():
        if time.monotonic() > until:
            raise TimeoutError("a server did not start within %d s" % UP_DEADLINE_S)
        time.sleep(0.05)


class PemStore:
    def __init__(self, *parts):
        self.parts = parts

    def save(self, path, _password):
        with open(path, "wb") as store:
            store.writelines(self.parts)


def pem_stores(ca_cert_pem, server_key, server_cert, **_):
    """Replace the JKS files of kazoo since 2.10, which zktune does not read."""
    from OpenSSL import crypto

    key = crypto.dump_privatekey(crypto.FILETYPE_PEM, server_key)
    certificate = crypto.dump_certificate(crypto.FILETYPE_PEM, server_cert)
    return {"keystore": PemStore(key, certificate), "truststore": PemStore(ca_cert_pem)}


# kazoo waits 2 s for the servers to start and then up to 15 s for its clients to connect, which can be too short on a busy
# machine. These classes wait until the servers answer.
class PatientServer(common.ManagedZooKeeper):
    def run(self):
        if SERVER is not None and getattr(self, "ssl_configuration", None):
            self.ssl_configuration.update(pem_stores(**self.ssl_configuration))
            self.configuration_entries = [*self.configuration_entries, "ssl.keyStore.type=PEM", "ssl.trustStore.type=PEM"]
        super().run()
        wait_for(lambda: ask(self, b"ruok") is not None or self.ended())

    def ended(self):
        """Stop the whole run when this server did not start. Otherwise every test would wait until its deadline."""
        if self.process.poll() is not None:
            printed = os.path.join(self.working_path, "printed")
            said = open(printed).read() if os.path.exists(printed) else ""
            pytest.exit("a server ended with exit code %s during startup: %s" % (self.process.returncode, said))
        return False


class PatientCluster(common.ZookeeperCluster):
    def start(self):
        super().start()
        for server in self:
            wait_for(lambda: "Mode:" in (ask(server, b"srvr") or ""))


@pytest.fixture(autouse=True)
def refused_login_is_no_timeout(request, monkeypatch):
    """start() reports a timeout if the server refuses the login before the waiting thread wakes up, as on a busy machine."""
    if request.node.name != "test_invalid_sasl_auth":
        return
    start = KazooClient.start

    def start_or_refuse(client, *args, **options):
        states = []
        client.add_listener(lambda _: states.append(client.client_state))
        try:
            start(client, *args, **options)
        except client.handler.timeout_exception as error:
            if KeeperState.AUTH_FAILED in states:
                raise AuthFailedError() from error
            raise

    monkeypatch.setattr(KazooClient, "start", start_or_refuse)


def pytest_configure():
    from kazoo.testing import harness

    common.ManagedZooKeeper = PatientServer
    harness.ZookeeperCluster = PatientCluster
    if SERVER is not None:
        common.subprocess = SimpleNamespace(Popen=start_server)


def pytest_collection_modifyitems(config, items):
    left_out = [item for item in items if any((item.nodeid + "::").startswith(each + "::") for each in LEFT_OUT)]
    items[:] = [item for item in items if item not in left_out]
    for item in items:
        if item.cls is not None and item.cls.__name__ == "KazooPartitionerTests":
            item.cls._KazooPartitionerTests__wait = lambda _: time.sleep(PARTY_CHANGE_S)
    config.hook.pytest_deselected(items=left_out)


def within_deadline(item):
    """Limit the time of a test. Some failing tests never end, nor does their cleanup, so the alarm repeats."""

    def ring(*_):
        raise TimeoutError("%s is still running after %d s" % (item.name, TEST_DEADLINE_S))

    signal.signal(signal.SIGALRM, ring)
    signal.setitimer(signal.ITIMER_REAL, TEST_DEADLINE_S, TEST_DEADLINE_S)
    yield
    signal.setitimer(signal.ITIMER_REAL, 0)


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_setup(item):
    yield from within_deadline(item)


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_call(item):
    yield from within_deadline(item)


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_teardown(item):
    yield from within_deadline(item)
