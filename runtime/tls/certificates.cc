#include "runtime/tls/certificates.h"

#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <cerrno>
#include <fstream>
#include <memory>
#include <random>
#include <stdexcept>
#include <system_error>

#include "runtime/storage/replace_file.h"

namespace octet::tls {
namespace {

namespace fs = std::filesystem;
using File = std::unique_ptr<BIO, decltype(&BIO_free)>;

constexpr int valid_days = 730;
constexpr int clock_skew_days = 1;

struct Identity {
  std::unique_ptr<X509, decltype(&X509_free)> certificate;
  std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key;
};

void require(bool succeeded, const std::string& action) {
  if (!succeeded) throw std::runtime_error("cannot " + action);
}

bool add_constraints(X509* certificate, const char* value) {
  X509_EXTENSION* const extension =
      X509V3_EXT_conf_nid(nullptr, nullptr, NID_basic_constraints, value);
  const bool is_added = extension != nullptr && X509_add_ext(certificate, extension, -1) == 1;
  X509_EXTENSION_free(extension);
  return is_added;
}

/// Issues a certificate signed by `authority`, or a self-signed CA certificate if that is null.
Identity issue(const std::string& name, const Identity* authority) {
  Identity made{{X509_new(), X509_free}, {EVP_EC_gen("P-256"), EVP_PKEY_free}};
  require(made.certificate && made.key, "make a key");

  const Identity& issuer = authority != nullptr ? *authority : made;
  X509* const x509 = made.certificate.get();
  const auto* const text = reinterpret_cast<const unsigned char*>(name.c_str());
  require(
      X509_set_version(x509, X509_VERSION_3) &&
          ASN1_INTEGER_set_uint64(X509_get_serialNumber(x509), std::random_device()() + 1ULL) &&
          X509_time_adj_ex(X509_getm_notBefore(x509), -clock_skew_days, 0, nullptr) &&
          X509_time_adj_ex(X509_getm_notAfter(x509), valid_days, 0, nullptr) &&
          X509_NAME_add_entry_by_txt(X509_get_subject_name(x509), "CN", MBSTRING_ASC, text, -1, -1,
                                     0) &&
          X509_set_issuer_name(x509, X509_get_subject_name(issuer.certificate.get())) &&
          X509_set_pubkey(x509, made.key.get()) &&
          add_constraints(x509, authority != nullptr ? "critical,CA:FALSE" : "critical,CA:TRUE") &&
          X509_sign(x509, issuer.key.get(), EVP_sha256()),
      "sign a certificate");
  return made;
}

/// Files that contain a private key are readable only by their owner.
void save(const fs::path& path, const Identity& identity) {
  const File pem(BIO_new(BIO_s_mem()), BIO_free);
  const bool is_encoded =
      pem && PEM_write_bio_X509(pem.get(), identity.certificate.get()) &&
      (!identity.key || PEM_write_bio_PrivateKey(pem.get(), identity.key.get(), nullptr, nullptr, 0,
                                                 nullptr, nullptr));
  require(is_encoded, "write " + path.string());

  char* text = nullptr;
  const auto size = static_cast<std::size_t>(BIO_get_mem_data(pem.get(), &text));
  const fs::perms permissions = identity.key ? private_file : static_cast<fs::perms>(0644);
  if (create_file(path, {text, size}, permissions)) return;
  throw std::system_error(EEXIST, std::generic_category(), "cannot write " + path.string());
}

Identity load(const fs::path& path) {
  const std::string action = "read " + path.string() + "; copy it here, or begin with a new folder";
  const File file(BIO_new_file(path.c_str(), "r"), BIO_free);
  require(file != nullptr, action);
  Identity identity{
      {PEM_read_bio_X509(file.get(), nullptr, nullptr, nullptr), X509_free},
      {PEM_read_bio_PrivateKey(file.get(), nullptr, nullptr, nullptr), EVP_PKEY_free}};
  require(identity.certificate && identity.key, action);
  return identity;
}

}  // namespace

void make_certificates(const fs::path& folder, const std::vector<std::uint32_t>& ids) {
  std::error_code error;
  if (fs::create_directories(folder, error)) std::ofstream(folder / ".gitignore") << "*\n";
  if (error) throw std::system_error(error, "cannot make " + folder.string());

  const fs::path key_file = folder / "ca.key";
  if (!fs::exists(authority_file(folder))) {
    const std::string name = "Octet cluster " + std::to_string(std::random_device()());
    if (!fs::exists(key_file)) save(key_file, issue(name, nullptr));
    save(authority_file(folder), {load(key_file).certificate, {nullptr, EVP_PKEY_free}});
  }

  for (const std::uint32_t id : ids) {
    if (fs::exists(node_file(folder, id))) continue;
    const Identity authority = load(key_file);
    save(node_file(folder, id), issue(common_name(id), &authority));
  }
}

}  // namespace octet::tls
