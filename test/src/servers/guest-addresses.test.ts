/** The URLs that guests are given, with and without a certificate. */
import assert from "node:assert/strict";
import { syncBuiltinESMExports } from "node:module";
import os from "node:os";
import { test } from "node:test";
import { addressesOf, certificateWarning } from "../../../src/servers/guests/addresses.ts";

/** Valid for contest.example, *.hall.example, 192.0.2.7 and 2001:db8::7. The subject of both is subject.example. */
const CERTIFICATE = `-----BEGIN CERTIFICATE-----
MIIBkTCCAUOgAwIBAgIURZRH74rGsb26VmQrkZ4mrOIDPk0wBQYDK2VwMBoxGDAW
BgNVBAMMD3N1YmplY3QuZXhhbXBsZTAgFw0yNjEyMzExMDUxMjlaGA8yMTI2MTIw
NzEwNTEyOVowGjEYMBYGA1UEAwwPc3ViamVjdC5leGFtcGxlMCowBQYDK2VwAyEA
sEIzZ7zwuspo2RmfPvBXx6JIte+cbSLKa/5vqEr/xeyjgZgwgZUwHQYDVR0OBBYE
FI/kQGakGImr0tpU2sljYBHZX9u5MB8GA1UdIwQYMBaAFI/kQGakGImr0tpU2slj
YBHZX9u5MA8GA1UdEwEB/wQFMAMBAf8wQgYDVR0RBDswOYIPY29udGVzdC5leGFt
cGxlgg4qLmhhbGwuZXhhbXBsZYcEwAACB4cQIAENuAAAAAAAAAAAAAAABzAFBgMr
ZXADQQDJuVGQSf7z/m6fsqHpRHtl2LSb1KZfOIV1wR5hnDb9VmGyA+JWltDIQ12Q
fqKGyXfH2o0lY95V+tPP5JsufEQP
-----END CERTIFICATE-----`;
const WITHOUT_NAMES = `-----BEGIN CERTIFICATE-----
MIIBSjCB/aADAgECAhQ1c8cbsl/SBWH9chIirnmtPlIQNzAFBgMrZXAwGjEYMBYG
A1UEAwwPc3ViamVjdC5leGFtcGxlMCAXDTI2MTIzMTEwNTEyOVoYDzIxMjYxMjA3
MTA1MTI5WjAaMRgwFgYDVQQDDA9zdWJqZWN0LmV4YW1wbGUwKjAFBgMrZXADIQAx
5VV1cBfqeaoaWGXD6LzSDZrdwvl2Yz/dzHA/AnSd1KNTMFEwHQYDVR0OBBYEFAbS
HKXWHHxC2qmVJvBVJyyDYN0PMB8GA1UdIwQYMBaAFAbSHKXWHHxC2qmVJvBVJyyD
YN0PMA8GA1UdEwEB/wQFMAMBAf8wBQYDK2VwA0EAwwmVx42i1DSrKxtusxyylFgP
f+wcTu0bjIi1PHXLH9ONDeyzhTYd2Dl3VMjaF9uOC9RaNMxyS/VI5jS1aaWfBQ==
-----END CERTIFICATE-----`;

function onMachine(t, name, addresses) {
  t.mock.method(os, "hostname", () => name);
  t.mock.method(os, "networkInterfaces", () => ({ eth0: addresses.map((address) => ({ family: "IPv4", address })) }));
  syncBuiltinESMExports();
  t.after(() => {
    t.mock.restoreAll();
    syncBuiltinESMExports();
  });
}

test("guests' addresses: a server on all interfaces lists each one, and any other only its own", (t) => {
  onMachine(t, "laptop", ["192.0.2.7", "192.0.2.8"]);
  for (const all of [null, "0.0.0.0", "::"])
    assert.deepEqual(addressesOf(all, 80), ["http://192.0.2.7:80", "http://192.0.2.8:80"]);
  assert.deepEqual(addressesOf("2001:db8::7", 80), ["http://[2001:db8::7]:80"]);
});

test("guests' addresses: a machine without a network names its loopback address", (t) => {
  onMachine(t, "laptop", []);
  assert.deepEqual(addressesOf(null, 80), ["http://127.0.0.1:80"]);
});

test("guests' addresses: with a certificate, only the hosts that it covers are listed, unless there are none", (t) => {
  onMachine(t, "desk.hall.example", ["192.0.2.7", "192.0.2.8"]);
  assert.deepEqual(addressesOf(null, 443, CERTIFICATE), [
    "https://contest.example:443",
    "https://desk.hall.example:443",
    "https://192.0.2.7:443",
  ]);
  assert.deepEqual(addressesOf("192.0.2.8", 443, WITHOUT_NAMES), ["https://192.0.2.8:443"]);
});

test("guests' addresses: a URL that browsers will reject gets a warning with the certificate's names", () => {
  for (const host of ["contest.example", "a.hall.example", "192.0.2.7", "[2001:db8::7]"])
    assert.equal(certificateWarning(CERTIFICATE, `https://${host}:8443/`), null, host);
  assert.match(
    certificateWarning(CERTIFICATE, "https://192.0.2.8"),
    /^the certificate is valid for contest.example, \*.hall.example, 192.0.2.7, 2001:\S+, but not for 192.0.2.8, .*--guests-url$/,
  );
  assert.match(certificateWarning(WITHOUT_NAMES, "https://subject.example"), /valid for no name, but not for subject/);
});
