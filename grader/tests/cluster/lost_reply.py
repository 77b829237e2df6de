# SPDX-License-Identifier: Apache-2.0
# Copyright The Patina Authors

"""A proxy on loopback that loses one reply, as a node does if it dies right after a commit."""

import contextlib
import select
import socket
import socketserver
import threading


class Forwarder(socketserver.BaseRequestHandler):
    def handle(self):
        is_doomed = False
        with contextlib.suppress(ConnectionError), socket.create_connection(self.server.target) as node:
            while True:
                source = select.select([self.request, node], [], [])[0][0]
                data = source.recv(65536)
                if not data or (source is node and is_doomed):
                    return
                if source is self.request and self.server.command and self.server.command in data.upper():
                    is_doomed, self.server.command = True, None
                (self.request if source is node else node).sendall(data)


@contextlib.contextmanager
def losing_reply_to(command, port):
    """Yields the proxy's port. The first time that the node replies to `command`, the proxy drops the reply and closes
    the connection.
    """
    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Forwarder) as proxy:
        proxy.daemon_threads, proxy.target, proxy.command = True, ("127.0.0.1", port), command.encode()
        threading.Thread(target=proxy.serve_forever, args=[0.02]).start()
        try:
            yield proxy.server_address[1]
        finally:
            proxy.shutdown()
