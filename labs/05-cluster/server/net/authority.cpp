// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/net/authority.hpp>

#include <server/net/openssl_session.hpp>

#include <cstdio>
#include <filesystem>
#include <memory>

#include <fcntl.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>
#include <unistd.h>

namespace patina::access {
namespace detail {
namespace {

using Key = std::unique_ptr<EVP_PKEY, Freer<EVP_PKEY_free>>;
using File = std::unique_ptr<std::FILE, Freer<std::fclose>>;

struct Signer {
  Certificate certificate;
  Key key;
};

// Never over an old file: others may rest on it.
File create(const std::string& path, int mode) {
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
  return File(file < 0 ? nullptr : ::fdopen(file, "w"));
}

bool extend(X509* certificate, X509* issuer, int what, const char* value) {
  X509V3_CTX context;
  X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
  const std::unique_ptr<X509_EXTENSION, Freer<X509_EXTENSION_free>> extension(
      X509V3_EXT_conf_nid(nullptr, &context, what, value));
  return extension && X509_add_ext(certificate, extension.get(), -1) == 1;
}

// With no signer it is an authority, and signs itself.
Signer make(const std::string& name, const Signer* by) {
  Signer made{Certificate(X509_new()), Key(EVP_EC_gen("P-256"))};
  X509* const certificate = made.certificate.get();
  if (certificate == nullptr || !made.key) return {};
  X509* const issuer = by != nullptr ? by->certificate.get() : certificate;
  unsigned char serial[16];
  RAND_bytes(serial, sizeof serial);
  serial[0] &= 0x7f;  // a positive number
  const std::unique_ptr<BIGNUM, Freer<BN_free>> number(BN_bin2bn(serial, sizeof serial, nullptr));
  BN_to_ASN1_INTEGER(number.get(), X509_get_serialNumber(certificate));
  X509_set_version(certificate, X509_VERSION_3);
  X509_gmtime_adj(X509_getm_notBefore(certificate), -300);  // clocks differ
  X509_time_adj_ex(X509_getm_notAfter(certificate), days_valid, 0, nullptr);
  X509_set_pubkey(certificate, made.key.get());
  const int has_name = X509_NAME_add_entry_by_NID(
      X509_get_subject_name(certificate), NID_commonName, MBSTRING_UTF8,
      reinterpret_cast<const unsigned char*>(name.data()), static_cast<int>(name.size()), -1, 0);
  X509_set_issuer_name(certificate, X509_get_subject_name(issuer));
  const bool is_extended =
      extend(certificate, issuer, NID_basic_constraints,
             by != nullptr ? "critical,CA:FALSE" : "critical,CA:TRUE") &&
      extend(certificate, issuer, NID_key_usage,
             by != nullptr ? "critical,digitalSignature" : "critical,keyCertSign") &&
      extend(certificate, issuer, NID_subject_key_identifier, "hash") &&
      extend(certificate, issuer, NID_authority_key_identifier, "keyid");
  const Key& signing = by != nullptr ? by->key : made.key;
  if (has_name != 1 || !is_extended || X509_sign(certificate, signing.get(), EVP_sha256()) == 0)
    return {};
  return made;
}

std::string write(const std::string& path, const Signer& made) {
  if (!made.key) return "OpenSSL cannot make a certificate for that name: 1 to 64 letters fit";
  const File certificate = create(path + ".pem", 0644), key = create(path + ".key", 0600);
  if (!certificate || !key)
    return "cannot write " + path + ".pem and .key: they exist already, or the folder is not yours";
  if (PEM_write_X509(certificate.get(), made.certificate.get()) == 1 &&
      PEM_write_PrivateKey(key.get(), made.key.get(), nullptr, nullptr, 0, nullptr, nullptr) == 1 &&
      std::fflush(certificate.get()) == 0 && std::fflush(key.get()) == 0)
    return "";
  return "cannot write " + path + ".pem and .key: is the disk full?";
}

Signer read(const std::string& path) {
  const File certificate(std::fopen((path + ".pem").c_str(), "r"));
  const File key(std::fopen((path + ".key").c_str(), "r"));
  if (!certificate || !key) return {};
  return {Certificate(PEM_read_X509(certificate.get(), nullptr, nullptr, nullptr)),
          Key(PEM_read_PrivateKey(key.get(), nullptr, nullptr, nullptr))};
}

}  // namespace
}  // namespace detail

std::string certify(const std::string& folder, const std::string& file, const std::string& name) {
  const std::string own = folder + "/authority";
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (!std::filesystem::exists(own + ".pem"))
    if (std::string why = detail::write(own, detail::make("Patina authority", nullptr));
        !why.empty())
      return why;
  const detail::Signer authority = detail::read(own);
  if (!authority.certificate || !authority.key)
    return "cannot read the authority in " + own + ".pem and .key: both are needed";
  return detail::write(folder + "/" + file, detail::make(name, &authority));
}

}  // namespace patina::access
