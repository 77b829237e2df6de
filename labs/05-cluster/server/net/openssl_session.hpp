// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// The parts of OpenSSL 3 that openssl.cpp and authority.cpp share. Programs include openssl.hpp.
//
// Interface:
//   Context, Certificate           owning pointers
//   new_context()                  TLS 1.2 or newer, and both sides have to show a certificate
//   OpenSslSession(context, side)  a TlsSession (tls.hpp) on two memory buffers
//   common_name(certificate)       the name to which the certificate was issued
//   why_not_verified(result)       a result of X509_verify_cert, as a sentence about the peer
//
// The code relies on these facts from OpenSSL's manual (docs.openssl.org/3.0/man3):
//   - SSL_set_bio: the session owns its two memory BIOs;
//   - BIO_s_mem: an empty one says "retry", which SSL_get_error reports as SSL_ERROR_WANT_READ;
//   - SSL_CTX_set_verify: SSL_VERIFY_PEER checks the server's certificate, and with
//     SSL_VERIFY_FAIL_IF_NO_PEER_CERT also demands the client's;
//   - SSL_get_error: the thread's queue of errors has to be empty before each operation;
//   - SSL_shutdown: sends close_notify, and must not be called after a fatal error.
// Sessions are not resumed: every connection does a full handshake, with certificates.
// Thread rule: as in tls.hpp.
#pragma once

#include <server/net/tls.hpp>

#include <memory>
#include <string>
#include <string_view>

#include <openssl/ssl.h>
#include <openssl/x509.h>

namespace patina::access::detail {

template <auto free>
struct Freer {
  template <class T>
  void operator()(T* it) const {
    free(it);
  }
};
using Context = std::unique_ptr<SSL_CTX, Freer<SSL_CTX_free>>;
using Certificate = std::unique_ptr<X509, Freer<X509_free>>;

std::string common_name(const X509* certificate);

std::string why_not_verified(long result);

class OpenSslSession final : public TlsSession {
 public:
  OpenSslSession(SSL_CTX* context, Side side);

  bool hear(std::string_view wire, std::string& plain) override;

  void say(std::string_view plain) override;

  std::string take_wire() override;

  bool is_up() const override { return is_up_; }
  const std::string& peer() const override { return peer_; }
  const std::string& trouble() const override { return trouble_; }
  bool has_peer_closed() const override;
  void close() override;

 private:
  bool greet();
  bool is_waiting(int done);

  std::unique_ptr<SSL, Freer<SSL_free>> session_;
  BIO* in_;  // owned by session_, as is out_
  BIO* out_;
  std::string peer_, trouble_;
  bool is_up_ = false;
};

Context new_context();

}  // namespace patina::access::detail
