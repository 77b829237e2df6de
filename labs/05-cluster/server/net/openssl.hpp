// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

// Credentials and sessions (tls.hpp) by OpenSSL 3. A program has this header in one unit, and links
// OpenSSL::SSL.
//
// Interface:
//   read_credentials(files)    Result: the credentials, or what is wrong with the files and what to
//                              do next
//
// It rests on what OpenSSL's manual says (docs.openssl.org/3.0/man3):
//   - SSL_set_bio: the session owns its two memory BIOs;
//   - BIO_s_mem: an empty one says "retry", which SSL_get_error reports as SSL_ERROR_WANT_READ;
//   - SSL_CTX_set_verify: SSL_VERIFY_PEER checks the server's certificate, and with
//     SSL_VERIFY_FAIL_IF_NO_PEER_CERT also demands the client's;
//   - SSL_get_error: the thread's queue of errors has to be empty before each operation.
// Sessions are not resumed: every connection proves anew who it is.
// Thread rule: as in tls.hpp.
#pragma once

#include <patina/base/assert.hpp>
#include <patina/base/unexpected.hpp>
#include <patina/result.hpp>
#include <server/net/tls.hpp>

#include <cstddef>
#include <fstream>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>

namespace patina::access {

namespace detail {

template <auto free>
struct Freer {
  template <class T>
  void operator()(T* it) const {
    free(it);
  }
};
using Context = std::unique_ptr<SSL_CTX, Freer<SSL_CTX_free>>;
using Certificate = std::unique_ptr<X509, Freer<X509_free>>;

inline std::string common_name(const X509* certificate) {
  char name[256] = {};
  const int size = X509_NAME_get_text_by_NID(X509_get_subject_name(certificate), NID_commonName,
                                             name, sizeof name);
  return size > 0 ? std::string(name, static_cast<std::size_t>(size)) : std::string();
}

inline std::string why_not_verified(long result) {
  switch (result) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
      return "its certificate has expired";
    case X509_V_ERR_CERT_NOT_YET_VALID:
      return "its certificate is not valid yet: compare the clocks";
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
    case X509_V_ERR_CERT_SIGNATURE_FAILURE:
      return "its certificate is of another authority";
    default:
      return std::string("its certificate is not good: ") + X509_verify_cert_error_string(result);
  }
}

inline std::string why_failed(const SSL* session) {
  const unsigned long error = ERR_peek_error();
  switch (ERR_GET_REASON(error)) {
    case SSL_R_CERTIFICATE_VERIFY_FAILED:
      return why_not_verified(SSL_get_verify_result(session));
    case SSL_R_PEER_DID_NOT_RETURN_A_CERTIFICATE:
      return "it has no certificate";
    case SSL_R_TLSV1_ALERT_UNKNOWN_CA:
      return "it refuses this certificate, which is of another authority";
    case SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED:
      return "it wants a certificate";
    case SSL_R_UNSUPPORTED_PROTOCOL:
      return "it speaks no TLS of version 1.2 or newer";
    case SSL_R_WRONG_VERSION_NUMBER:
    case SSL_R_HTTP_REQUEST:
      return "it does not speak TLS";
    default: {
      const char* const reason = ERR_reason_error_string(error);
      return std::string("TLS has failed: ") + (reason != nullptr ? reason : "no reason is known");
    }
  }
}

class OpenSslSession final : public TlsSession {
 public:
  OpenSslSession(SSL_CTX* context, Side side)
      : session_(SSL_new(context)), in_(BIO_new(BIO_s_mem())), out_(BIO_new(BIO_s_mem())) {
    PATINA_ASSERT(session_ && in_ != nullptr && out_ != nullptr, "memory for a TLS session");
    SSL_set_bio(session_.get(), in_, out_);
    if (side == Side::caller)
      SSL_set_connect_state(session_.get());
    else
      SSL_set_accept_state(session_.get());
    if (side == Side::caller) greet();
  }

  bool hear(std::string_view wire, std::string& plain) override {
    if (!trouble_.empty()) return false;
    BIO_write(in_, wire.data(), static_cast<int>(wire.size()));
    if (!is_up_ && !greet()) return false;
    if (!is_up_) return true;
    char room[16 << 10];  // the most that one record holds
    for (;;) {
      ERR_clear_error();
      std::size_t size = 0;
      const int done = SSL_read_ex(session_.get(), room, sizeof room, &size);
      if (done != 1) return is_waiting(done);
      plain.append(room, size);
    }
  }

  void say(std::string_view plain) override {
    PATINA_ASSERT(is_up_, "a peer has to prove who it is before it hears anything");
    if (plain.empty() || !trouble_.empty()) return;
    ERR_clear_error();
    std::size_t said = 0;
    const int done = SSL_write_ex(session_.get(), plain.data(), plain.size(), &said);
    if (done != 1) static_cast<void>(is_waiting(done));
  }

  std::string take_wire() override {
    char* bytes = nullptr;
    const long size = BIO_get_mem_data(out_, &bytes);
    std::string wire(bytes, size > 0 ? static_cast<std::size_t>(size) : 0);
    static_cast<void>(BIO_reset(out_));
    return wire;
  }

  bool is_up() const override { return is_up_; }
  const std::string& peer() const override { return peer_; }
  const std::string& trouble() const override { return trouble_; }

 private:
  bool greet() {
    ERR_clear_error();
    const int done = SSL_do_handshake(session_.get());
    if (done != 1) return is_waiting(done);
    const Certificate certificate(SSL_get1_peer_certificate(session_.get()));
    PATINA_ASSERT(certificate, "a verified peer has a certificate");
    peer_ = common_name(certificate.get());
    is_up_ = true;
    return true;
  }

  // For more bytes, or for the end of the connection after the peer has said goodbye?
  bool is_waiting(int done) {
    const int error = SSL_get_error(session_.get(), done);
    if (error == SSL_ERROR_WANT_READ || error == SSL_ERROR_ZERO_RETURN) return true;
    trouble_ = why_failed(session_.get());
    return false;
  }

  std::unique_ptr<SSL, Freer<SSL_free>> session_;
  BIO* in_;  // the session's
  BIO* out_;
  std::string peer_, trouble_;
  bool is_up_ = false;
};

class OpenSslCredentials final : public Credentials {
 public:
  explicit OpenSslCredentials(Context context)
      : context_(std::move(context)),
        name_(common_name(SSL_CTX_get0_certificate(context_.get()))) {}
  std::unique_ptr<TlsSession> begin(Side side) const override {
    return std::make_unique<OpenSslSession>(context_.get(), side);
  }
  const std::string& name() const override { return name_; }

 private:
  Context context_;
  std::string name_;
};

inline Context new_context() {
  Context context(SSL_CTX_new(TLS_method()));
  PATINA_ASSERT(context, "OpenSSL has memory for a context");
  SSL_CTX_set_min_proto_version(context.get(), TLS1_2_VERSION);
  SSL_CTX_set_verify(context.get(), SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
  SSL_CTX_set_options(context.get(), SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION);
  SSL_CTX_set_session_cache_mode(context.get(), SSL_SESS_CACHE_OFF);
  SSL_CTX_set_num_tickets(context.get(), 0);
  // Otherwise OpenSSL asks at the terminal, and a node waits there for ever.
  SSL_CTX_set_default_passwd_cb(context.get(), [](char*, int, int, void*) { return -1; });
  return context;
}

// What the own certificate is worth to others.
inline std::string why_not_verified(SSL_CTX* context) {
  std::unique_ptr<X509_STORE_CTX, Freer<X509_STORE_CTX_free>> check(X509_STORE_CTX_new());
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_get0_chain_certs(context, &chain);
  X509_STORE_CTX_init(check.get(), SSL_CTX_get_cert_store(context),
                      SSL_CTX_get0_certificate(context), chain);
  if (X509_verify_cert(check.get()) == 1) return "";
  return why_not_verified(X509_STORE_CTX_get_error(check.get()));
}

}  // namespace detail

inline Result<std::unique_ptr<Credentials>, std::string> read_credentials(
    const CredentialFiles& files) {
  if (files.certificate.empty() || files.key.empty() || files.authority.empty())
    return unexpected(
        std::string("--cert, --key and --authority belong together: give all three, or none"));
  for (const std::string* const file : {&files.certificate, &files.key, &files.authority})
    if (!std::ifstream(*file))
      return unexpected("cannot read " + *file +
                        ": `patina certify` makes certificates and keys for a test");
  detail::Context context = detail::new_context();
  ERR_clear_error();
  if (SSL_CTX_use_certificate_chain_file(context.get(), files.certificate.c_str()) != 1)
    return unexpected(files.certificate + " holds no certificate: --cert wants one in PEM");
  if (SSL_CTX_use_PrivateKey_file(context.get(), files.key.c_str(), SSL_FILETYPE_PEM) != 1) {
    const bool is_key = ERR_GET_REASON(ERR_peek_last_error()) == X509_R_KEY_VALUES_MISMATCH ||
                        ERR_GET_REASON(ERR_peek_last_error()) == X509_R_KEY_TYPE_MISMATCH;
    if (is_key)
      return unexpected("the certificate " + files.certificate + " does not fit the key " +
                        files.key + ": name two files that were made together");
    return unexpected(files.key + " holds no key: --key wants one in PEM, without a passphrase");
  }
  if (SSL_CTX_load_verify_file(context.get(), files.authority.c_str()) != 1)
    return unexpected(files.authority + " holds no certificate: --authority wants one in PEM");
  if (const std::string why = detail::why_not_verified(context.get()); !why.empty())
    return unexpected("others would refuse " + files.certificate + ", because " + why +
                      ": make one with the authority in " + files.authority);
  return std::unique_ptr<Credentials>(
      std::make_unique<detail::OpenSslCredentials>(std::move(context)));
}

}  // namespace patina::access
