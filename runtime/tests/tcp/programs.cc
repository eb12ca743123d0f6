// The programs that process_test.cc starts. Each sanitizer has its own.
namespace octet {

extern const char* const ping_node = OCTET_PING_NODE;
extern const char* const primary_backup_node = OCTET_PRIMARY_BACKUP_NODE;

}  // namespace octet
