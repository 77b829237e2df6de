// SPDX-License-Identifier: Apache-2.0
// Copyright The Patina Authors

#include <server/net/authority.hpp>

#include <server/net/openssl_session.hpp>

#include <algorithm>
#include <cstdio>
#include <ctime>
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
using HostNames = std::unique_ptr<GENERAL_NAMES, Freer<GENERAL_NAMES_free>>;

struct Signer {
  Certificate certificate;
  Key key;
};

// Creates a new file. It never overwrites one, because other certificates or nodes may depend on
// the existing key or certificate.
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

bool add_host(GENERAL_NAMES* names, const std::string& host) {
  const std::unique_ptr<ASN1_OCTET_STRING, Freer<ASN1_OCTET_STRING_free>> ip(
      a2i_IPADDRESS(host.c_str()));
  std::unique_ptr<GENERAL_NAME, Freer<GENERAL_NAME_free>> name(
      a2i_GENERAL_NAME(nullptr, nullptr, nullptr, ip ? GEN_IPADD : GEN_DNS, host.c_str(), 0));
  if (!name) return false;
  for (int i = 0; i < sk_GENERAL_NAME_num(names); ++i)
    if (GENERAL_NAME_cmp(sk_GENERAL_NAME_value(names, i), name.get()) == 0) return true;
  return sk_GENERAL_NAME_push(names, name.release()) > 0;
}

// A client's certificate names no host, so that a client cannot pose as a node.
bool add_hosts(X509* certificate, std::vector<std::string> hosts) {
  if (!common_name(certificate).starts_with("node ")) return true;
  HostNames names(static_cast<GENERAL_NAMES*>(
      X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr)));
  if (!names) names.reset(GENERAL_NAMES_new());
  hosts.insert(hosts.begin(), {"localhost", "127.0.0.1", "::1"});
  for (const std::string& host : hosts)
    if (!names || !add_host(names.get(), host)) return false;
  return X509_add1_ext_i2d(certificate, NID_subject_alt_name, names.get(), 0, X509V3_ADD_REPLACE) ==
         1;
}

// Signs the certificate with a new serial number, and makes it valid for `days` from now.
bool sign(X509* certificate, const Key& key, long days) {
  unsigned char serial[16];
  RAND_bytes(serial, sizeof serial);
  serial[0] &= 0x7f;  // a positive number
  const std::unique_ptr<BIGNUM, Freer<BN_free>> number(BN_bin2bn(serial, sizeof serial, nullptr));
  BN_to_ASN1_INTEGER(number.get(), X509_get_serialNumber(certificate));
  X509_gmtime_adj(X509_getm_notBefore(certificate), -300);  // backdated, to allow for clock skew
  X509_time_adj_ex(X509_getm_notAfter(certificate), static_cast<int>(days), 0, nullptr);
  return X509_sign(certificate, key.get(), EVP_sha256()) != 0;
}

// Makes a key and a certificate. If `by` is null, the result is a self-signed authority.
Signer make(const std::string& name, const Signer* by, const std::vector<std::string>& hosts) {
  Signer made{Certificate(X509_new()), Key(EVP_EC_gen("P-256"))};
  X509* const certificate = made.certificate.get();
  if (certificate == nullptr || !made.key) return {};
  X509* const issuer = by != nullptr ? by->certificate.get() : certificate;
  X509_set_version(certificate, X509_VERSION_3);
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
      extend(certificate, issuer, NID_authority_key_identifier, "keyid") &&
      add_hosts(certificate, hosts);
  const Key& signing = by != nullptr ? by->key : made.key;
  const long days = by != nullptr ? days_valid : authority_days_valid;
  if (has_name != 1 || !is_extended || !sign(certificate, signing, days)) return {};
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

Certificate read_certificate(const std::string& path) {
  const File file(std::fopen(path.c_str(), "r"));
  return Certificate(file ? PEM_read_X509(file.get(), nullptr, nullptr, nullptr) : nullptr);
}

// Writes a new file and renames it, so that a full disk leaves the old certificate in place.
bool replace_certificate(const std::string& path, X509* certificate) {
  const std::string next = path + ".new";
  ::unlink(next.c_str());
  const File file = create(next, 0644);
  return file && PEM_write_X509(file.get(), certificate) == 1 && std::fflush(file.get()) == 0 &&
         ::fsync(::fileno(file.get())) == 0 && std::rename(next.c_str(), path.c_str()) == 0;
}

std::vector<std::string> certificate_files(const std::string& folder) {
  std::vector<std::string> files;
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(folder, error))
    if (entry.path().extension() == ".pem") files.push_back(entry.path().string());
  std::sort(files.begin(), files.end());
  return files;
}

}  // namespace
}  // namespace detail

std::string certify(const std::string& folder, const std::string& file, const std::string& name,
                    const std::vector<std::string>& hosts) {
  const std::string own = folder + "/authority";
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (!std::filesystem::exists(own + ".pem"))
    if (std::string why = detail::write(own, detail::make("Patina authority", nullptr, {}));
        !why.empty())
      return why;
  const detail::Signer authority = detail::read(own);
  if (!authority.certificate || !authority.key)
    return "cannot read the authority in " + own + ".pem and .key: both are needed";
  return detail::write(folder + "/" + file, detail::make(name, &authority, hosts));
}

Result<std::vector<std::string>, std::string> renew(const std::string& folder,
                                                    const std::vector<std::string>& hosts) {
  const detail::Signer authority = detail::read(folder + "/authority");
  if (!authority.certificate || !authority.key)
    return unexpected("cannot read the authority in " + folder +
                      "/authority.pem and .key: both are needed");
  std::vector<std::string> renewed;
  for (const std::string& file : detail::certificate_files(folder)) {
    const detail::Certificate certificate = detail::read_certificate(file);
    if (!certificate || X509_verify(certificate.get(), authority.key.get()) != 1) continue;
    const bool is_authority = X509_cmp(certificate.get(), authority.certificate.get()) == 0;
    std::time_t needed_until = std::time(nullptr) + (days_valid + 1) * 86'400;
    if (is_authority && X509_cmp_time(X509_get0_notAfter(certificate.get()), &needed_until) > 0)
      continue;
    const long days = is_authority ? authority_days_valid : days_valid;
    if (!detail::add_hosts(certificate.get(), hosts) ||
        !detail::sign(certificate.get(), authority.key, days) ||
        !detail::replace_certificate(file, certificate.get()))
      return unexpected("cannot renew " + file + ": is the folder yours, and has the disk room?");
    renewed.push_back(file);
  }
  return renewed;
}

std::optional<std::chrono::sys_seconds> expiry_of(const std::string& file) {
  const detail::File pem(std::fopen(file.c_str(), "r"));
  std::optional<std::chrono::sys_seconds> first;
  while (pem) {
    const detail::Certificate certificate(PEM_read_X509(pem.get(), nullptr, nullptr, nullptr));
    std::tm end{};
    if (!certificate || ASN1_TIME_to_tm(X509_get0_notAfter(certificate.get()), &end) != 1) break;
    const std::chrono::sys_seconds expiry{std::chrono::seconds(::timegm(&end))};
    first = std::min(first.value_or(expiry), expiry);
  }
  return first;
}

}  // namespace patina::access
