// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/net/openssl_session.hpp>

#include <patina/base/assert.hpp>

#include <cstddef>

#include <openssl/buffer.h>
#include <openssl/err.h>

namespace patina::access::detail {
namespace {

std::string why_failed(const SSL* session) {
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

// Frees the buffer of an empty memory BIO if it is large. A BIO never shrinks by itself, so
// thousands of idle clients would otherwise hold too much memory.
void release_if_large(BIO* bio) {
  BUF_MEM* buffer = nullptr;
  if (BIO_ctrl_pending(bio) > 0) return;
  BIO_get_mem_ptr(bio, &buffer);
  if (buffer->max <= 4096) return;
  if (BUF_MEM* const empty = BUF_MEM_new()) BIO_set_mem_buf(bio, empty, BIO_CLOSE);
}

}  // namespace

std::string common_name(const X509* certificate) {
  char name[256] = {};
  const int size = X509_NAME_get_text_by_NID(X509_get_subject_name(certificate), NID_commonName,
                                             name, sizeof name);
  return size > 0 ? std::string(name, static_cast<std::size_t>(size)) : std::string();
}

std::string why_not_verified(long result) {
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

OpenSslSession::OpenSslSession(SSL_CTX* context, Side side)
    : session_(SSL_new(context)), in_(BIO_new(BIO_s_mem())), out_(BIO_new(BIO_s_mem())) {
  PATINA_ASSERT(session_ && in_ != nullptr && out_ != nullptr, "memory for a TLS session");
  SSL_set_bio(session_.get(), in_, out_);
  if (side == Side::caller)
    SSL_set_connect_state(session_.get());
  else
    SSL_set_accept_state(session_.get());
  if (side == Side::caller) greet();
}

bool OpenSslSession::hear(std::string_view wire, std::string& plain) {
  if (!trouble_.empty()) return false;
  // OpenSSL reads nothing after the peer's close_notify, so later bytes would pile up.
  if (has_peer_closed()) return true;
  BIO_write(in_, wire.data(), static_cast<int>(wire.size()));
  if (!is_up_ && !greet()) return false;
  if (!is_up_) return true;
  char room[16 << 10];  // the most that one record holds
  for (;;) {
    ERR_clear_error();
    std::size_t size = 0;
    const int done = SSL_read_ex(session_.get(), room, sizeof room, &size);
    if (done != 1) {
      const bool is_alive = is_waiting(done);
      release_if_large(in_);
      return is_alive;
    }
    plain.append(room, size);
  }
}

void OpenSslSession::say(std::string_view plain) {
  PATINA_ASSERT(is_up_, "a peer has to prove who it is before it hears anything");
  if (plain.empty() || !trouble_.empty()) return;
  ERR_clear_error();
  std::size_t said = 0;
  const int done = SSL_write_ex(session_.get(), plain.data(), plain.size(), &said);
  if (done != 1) static_cast<void>(is_waiting(done));
}

bool OpenSslSession::has_peer_closed() const {
  return (SSL_get_shutdown(session_.get()) & SSL_RECEIVED_SHUTDOWN) != 0;
}

void OpenSslSession::close() {
  const bool is_sent = (SSL_get_shutdown(session_.get()) & SSL_SENT_SHUTDOWN) != 0;
  if (is_up_ && trouble_.empty() && !is_sent) SSL_shutdown(session_.get());
}

std::string OpenSslSession::take_wire() {
  char* bytes = nullptr;
  const long size = BIO_get_mem_data(out_, &bytes);
  std::string wire(bytes, size > 0 ? static_cast<std::size_t>(size) : 0);
  static_cast<void>(BIO_reset(out_));
  release_if_large(out_);
  return wire;
}

bool OpenSslSession::greet() {
  ERR_clear_error();
  const int done = SSL_do_handshake(session_.get());
  if (done != 1) return is_waiting(done);
  const Certificate certificate(SSL_get1_peer_certificate(session_.get()));
  PATINA_ASSERT(certificate, "a verified peer has a certificate");
  peer_ = common_name(certificate.get());
  is_up_ = true;
  return true;
}

// Classifies the result of an OpenSSL call. Returns true if the session only needs more bytes, or
// the peer has closed it cleanly. Otherwise it records the error.
bool OpenSslSession::is_waiting(int done) {
  const int error = SSL_get_error(session_.get(), done);
  if (error == SSL_ERROR_WANT_READ || error == SSL_ERROR_ZERO_RETURN) return true;
  trouble_ = why_failed(session_.get());
  return false;
}

Context new_context() {
  Context context(SSL_CTX_new(TLS_method()));
  PATINA_ASSERT(context, "OpenSSL has memory for a context");
  SSL_CTX_set_min_proto_version(context.get(), TLS1_2_VERSION);
  SSL_CTX_set_verify(context.get(), SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, nullptr);
  SSL_CTX_set_options(context.get(), SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION);
  SSL_CTX_set_mode(context.get(), SSL_MODE_RELEASE_BUFFERS);
  SSL_CTX_set_session_cache_mode(context.get(), SSL_SESS_CACHE_OFF);
  SSL_CTX_set_num_tickets(context.get(), 0);
  // Without this callback OpenSSL prompts for a key's passphrase, and the node would hang.
  SSL_CTX_set_default_passwd_cb(context.get(), [](char*, int, int, void*) { return -1; });
  return context;
}

}  // namespace patina::access::detail
