# What `cmake --install` puts where. What depends on the prefix is made then: install_service.cmake.
install(TARGETS leasehold leasehold-admin RUNTIME DESTINATION bin)
foreach(library ${LEASEHOLD_RUNTIME})
    cmake_path(GET library FILENAME name)
    file(REAL_PATH ${library} file)
    install(FILES ${file} DESTINATION lib/leasehold RENAME ${name} COMPONENT runtime)
endforeach()
install(FILES ${CMAKE_CURRENT_LIST_DIR}/sysusers.conf DESTINATION lib/sysusers.d RENAME leasehold.conf)
install(FILES ${CMAKE_CURRENT_LIST_DIR}/tmpfiles.conf DESTINATION lib/tmpfiles.d RENAME leasehold.conf)
install(FILES ${CMAKE_CURRENT_LIST_DIR}/sysctl.conf DESTINATION lib/sysctl.d RENAME 50-leasehold.conf)
install(FILES ${CMAKE_CURRENT_LIST_DIR}/completion.bash
        DESTINATION share/bash-completion/completions RENAME leasehold)
foreach(program leasehold-patroni leasehold-from-kea)
    string(REPLACE - _ script ${program}.py)
    install(PROGRAMS ${CMAKE_CURRENT_LIST_DIR}/replicated/${script} DESTINATION bin RENAME ${program})
    install(FILES ${CMAKE_CURRENT_LIST_DIR}/replicated/${program}.8 DESTINATION share/man/man8)
endforeach()
install(CODE "set(PACKAGING [[${CMAKE_CURRENT_LIST_DIR}]])\nset(WORK [[${PROJECT_BINARY_DIR}]])")
install(SCRIPT ${CMAKE_CURRENT_LIST_DIR}/install_service.cmake)

# An image is built without them.
if(EXISTS ${PROJECT_SOURCE_DIR}/docs)
    install(FILES ${PROJECT_SOURCE_DIR}/README.md ${PROJECT_SOURCE_DIR}/CHANGELOG.md DESTINATION share/doc/leasehold)
    install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs DESTINATION share/doc/leasehold
            PATTERN tools EXCLUDE PATTERN __pycache__ EXCLUDE)
    install(FILES ${PROJECT_SOURCE_DIR}/docs/reference/leasehold.schema.json DESTINATION share/leasehold)
    install(FILES ${PROJECT_SOURCE_DIR}/dbschema/README.md DESTINATION share/doc/leasehold/dbschema)
    file(GLOB examples ${PROJECT_SOURCE_DIR}/docs/example.*)
    install(FILES ${examples} DESTINATION share/doc/leasehold/examples)
    install(DIRECTORY ${PROJECT_SOURCE_DIR}/docs/examples DESTINATION share/doc/leasehold
            USE_SOURCE_PERMISSIONS PATTERN __pycache__ EXCLUDE)
endif()

# The man pages are the text of --help, in another form.
find_program(HELP2MAN help2man)
if(HELP2MAN)
    foreach(program leasehold leasehold-admin)
        set(page ${PROJECT_BINARY_DIR}/${program}.8)
        set(more ${CMAKE_CURRENT_LIST_DIR}/${program}.h2m)
        add_custom_command(OUTPUT ${page} DEPENDS ${program} ${more} VERBATIM
            COMMAND ${HELP2MAN} --locale=C.UTF-8 --no-info --section=8 --version-string=${PROJECT_VERSION}
                    --include=${more} --output=${page} $<TARGET_FILE:${program}>)
        list(APPEND pages ${page})
    endforeach()
    add_custom_target(man ALL DEPENDS ${pages})
    add_dependencies(programs man)
    install(FILES ${pages} DESTINATION share/man/man8)
endif()
