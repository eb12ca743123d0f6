#include "stage8-capstone/apps/service/electives/https/certificate.h"

#include <fcntl.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <cerrno>
#include <memory>
#include <stdexcept>
#include <string>
#include <system_error>

namespace octet::service::app {
namespace {

using Key = std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)>;
using X509Ptr = std::unique_ptr<X509, decltype(&X509_free)>;
using File = std::unique_ptr<BIO, decltype(&BIO_free)>;

constexpr int valid_days = 90;
constexpr std::time_t seconds_per_day = 86'400;

void require(bool succeeded, const std::string& action) {
  if (!succeeded) throw std::runtime_error("OpenSSL cannot " + action + "; try without --https");
}

bool is_usable(const Certificate& files, std::time_t now) {
  const File file(BIO_new_file(files.file().c_str(), "r"), BIO_free);
  const File key_file(BIO_new_file(files.key_file().c_str(), "r"), BIO_free);
  if (!file || !key_file) return false;

  const X509Ptr certificate(PEM_read_bio_X509(file.get(), nullptr, nullptr, nullptr), X509_free);
  const Key key(PEM_read_bio_PrivateKey(key_file.get(), nullptr, nullptr, nullptr), EVP_PKEY_free);

  std::time_t tomorrow = now + seconds_per_day;
  return certificate && key && X509_check_private_key(certificate.get(), key.get()) == 1 &&
         X509_cmp_time(X509_get0_notBefore(certificate.get()), &now) < 0 &&
         X509_cmp_time(X509_get0_notAfter(certificate.get()), &tomorrow) > 0;
}

bool add_extension(X509* certificate, int kind, const char* value) {
  X509_EXTENSION* const extension = X509V3_EXT_conf_nid(nullptr, nullptr, kind, value);
  const bool is_added = extension != nullptr && X509_add_ext(certificate, extension, -1) == 1;
  X509_EXTENSION_free(extension);
  return is_added;
}

/// We use the time as the serial number, because browsers reject a certificate that reuses one.
X509Ptr self_signed(EVP_PKEY* key, std::time_t now) {
  X509Ptr certificate(X509_new(), X509_free);
  X509* const x509 = certificate.get();
  require(x509 != nullptr, "make a certificate");

  X509_NAME* const name = X509_get_subject_name(x509);
  const unsigned char owner[] = "Octet";
  require(X509_set_version(x509, X509_VERSION_3) &&
              ASN1_INTEGER_set_int64(X509_get_serialNumber(x509), now) &&
              X509_time_adj_ex(X509_getm_notBefore(x509), 0, 0, &now) &&
              X509_time_adj_ex(X509_getm_notAfter(x509), valid_days, 0, &now) &&
              X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC, owner, -1, -1, 0) &&
              X509_set_issuer_name(x509, name) && X509_set_pubkey(x509, key) &&
              add_extension(x509, NID_subject_alt_name, "IP:127.0.0.1,DNS:localhost") &&
              add_extension(x509, NID_basic_constraints, "critical,CA:FALSE") &&
              X509_sign(x509, key, EVP_sha256()),
          "sign a certificate");

  return certificate;
}

/// Removes any existing file first, since it would otherwise retain its old permissions.
File create_file(const std::filesystem::path& path, mode_t mode) {
  std::filesystem::remove(path);
  const int file = open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
  if (file < 0) throw std::system_error(errno, std::generic_category(), "write " + path.string());
  return {BIO_new_fd(file, BIO_CLOSE), BIO_free};
}

}  // namespace

void Certificate::ensure_valid(std::time_t now) const {
  if (is_usable(*this, now)) return;

  const Key key(EVP_EC_gen("P-256"), EVP_PKEY_free);
  require(key != nullptr, "make a key");
  const X509Ptr certificate = self_signed(key.get(), now);

  std::filesystem::create_directories(folder);
  require(PEM_write_bio_PrivateKey(create_file(key_file(), 0600).get(), key.get(), nullptr, nullptr,
                                   0, nullptr, nullptr) &&
              PEM_write_bio_X509(create_file(file(), 0644).get(), certificate.get()),
          "write into " + folder.string());
}

}  // namespace octet::service::app
