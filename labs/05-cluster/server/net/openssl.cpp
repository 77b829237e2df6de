// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/net/openssl.hpp>

#include <server/net/openssl_session.hpp>

#include <cstddef>
#include <fstream>
#include <string_view>
#include <utility>

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>

namespace patina::access {
namespace detail {
namespace {

// Verifies this side's own certificate as a peer would. Returns why that fails, or an empty string.
std::string why_others_refuse(SSL_CTX* context, int purpose = 0) {
  std::unique_ptr<X509_STORE_CTX, Freer<X509_STORE_CTX_free>> check(X509_STORE_CTX_new());
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_get0_chain_certs(context, &chain);
  X509_STORE_CTX_init(check.get(), SSL_CTX_get_cert_store(context),
                      SSL_CTX_get0_certificate(context), chain);
  if (purpose != 0) X509_STORE_CTX_set_purpose(check.get(), purpose);
  if (X509_verify_cert(check.get()) == 1) return "";
  return why_not_verified(X509_STORE_CTX_get_error(check.get()));
}

class OpenSslCredentials final : public Credentials {
 public:
  explicit OpenSslCredentials(Context context)
      : context_(std::move(context)),
        name_(common_name(SSL_CTX_get0_certificate(context_.get()))) {}
  std::unique_ptr<TlsSession> begin(Side side) const override {
    return std::make_unique<OpenSslSession>(context_.get(), side);
  }
  const std::string& name() const override { return name_; }
  bool is_valid_for(Side side) const override {
    const int purpose = side == Side::caller ? X509_PURPOSE_SSL_CLIENT : X509_PURPOSE_SSL_SERVER;
    return why_others_refuse(context_.get(), purpose).empty();
  }

 private:
  Context context_;
  std::string name_;
};

}  // namespace
}  // namespace detail

Result<std::unique_ptr<Credentials>, std::string> read_credentials(const CredentialFiles& files) {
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
  // If the key's type (such as RSA or EC) differs from the certificate's, OpenSSL loads the key
  // without an error, because a second certificate may follow. So check explicitly that they match.
  const bool is_loaded =
      SSL_CTX_use_PrivateKey_file(context.get(), files.key.c_str(), SSL_FILETYPE_PEM) == 1;
  if (!is_loaded || SSL_CTX_check_private_key(context.get()) != 1) {
    const int reason = ERR_GET_REASON(ERR_peek_last_error());
    const bool is_key =
        is_loaded || reason == X509_R_KEY_VALUES_MISMATCH || reason == X509_R_KEY_TYPE_MISMATCH;
    if (is_key)
      return unexpected("the certificate " + files.certificate + " does not fit the key " +
                        files.key + ": name two files that were made together");
    return unexpected(files.key + " holds no key: --key wants one in PEM, without a passphrase");
  }
  if (SSL_CTX_load_verify_file(context.get(), files.authority.c_str()) != 1)
    return unexpected(files.authority + " holds no certificate: --authority wants one in PEM");
  if (const std::string why = detail::why_others_refuse(context.get()); !why.empty())
    return unexpected("others would refuse " + files.certificate + ", because " + why +
                      ": make one with the authority in " + files.authority +
                      (why.ends_with("expired") ? " (patina certify FOLDER --renew)" : ""));
  return std::unique_ptr<Credentials>(
      std::make_unique<detail::OpenSslCredentials>(std::move(context)));
}

}  // namespace patina::access
