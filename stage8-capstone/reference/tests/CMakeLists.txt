add_unit_tests(stage8_reference_test box_office_test.cc cache_test.cc proxy_test.cc
  LIBRARIES stage8_reference octet_worlds
  LABELS reference)

grader_libraries(tests 8 box-office)
run_libraries(store reference 8k)

# The plots of lessons 8j and 8k.
add_library(plots_main OBJECT EXCLUDE_FROM_ALL plots.cc)
target_link_libraries(plots_main PRIVATE octet_trials octet_plot octet_strict nlohmann_json::nlohmann_json)
link_program(plots_8 variants8 ${tests} grader8.overload ${store} MAIN plots_main)
set_target_properties(plots_8 PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/../..)

# A second architecture for 8k. It must earn full marks, and fail the matching incident without any one of its defenses.
add_library(pull_design OBJECT EXCLUDE_FROM_ALL ../../api/adapters/box-office.cc)
target_include_directories(pull_design PRIVATE pull)
target_link_libraries(pull_design PRIVATE octet_worlds octet_strict)
use_header(pull_design nodes)
link_program(grade_8_pull pull_design ${tests} ${store})
add_program_test(pull_design COMMAND grade_8_pull --part 8k LABELS 8k)
set(defenses expiry fairness pulling polling staleness recharging)
set(incidents Spike Flood SlowServer ColdCaches StoreOutage LostPayments)
unit_labels(labels 8k soak)
foreach(defense incident IN ZIP_LISTS defenses incidents)
  register_test(units.pull_design.without_${defense} BUILDS grade_8_pull LABELS ${labels} ENV OCTET_WITHOUT=${defense}
    COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/expect-missed-objective $<TARGET_FILE:grade_8_pull> Incidents.${incident})
endforeach()
