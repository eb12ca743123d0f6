"""Keeps other websites from reading the served book through DNS rebinding, like runtime/http/allowed_hosts.h."""

import ipaddress
import os
import socket
from urllib.parse import urlsplit


def name_in(host: str) -> str:
    """Turns "Shop:8080" into "shop", and "[::1]:8080" into "::1"."""
    return (urlsplit(f"//{host}").hostname or "").removesuffix(".")


def is_allowed(host: str) -> bool:
    """`host` is the value of a Host header. We allow IP addresses, this machine's names and OCTET_ALLOWED_HOSTS."""
    listed = os.environ.get("OCTET_ALLOWED_HOSTS", "").replace(",", " ").split()
    try:
        name = name_in(host)
        for allowed in map(name_in, ["localhost", ".localhost", socket.gethostname(), *listed]):
            if name == allowed or (allowed.startswith(".") and name.endswith(allowed)):
                return True
        ipaddress.ip_address(name)
    except ValueError:
        return False
    return True
